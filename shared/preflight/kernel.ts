import { mayDetachMounts } from '../templates/sysctl.ts';
import { findNewestSupported, isOlderThan } from '../catalog/newest.ts';
import { findRelease } from '../catalog/releases.ts';
import { problem } from '../problems/problem.ts';
import type { SiteNode } from '../cluster/site.ts';
import { effectiveCapabilities } from '../spec/system-verification.ts';
import { blocker, type HostCheck, refusal, warning } from './check.ts';
import { isJoined, skipsSystemVerification, kubeletConf } from './joined.ts';

/**
 * The kernel's version and configuration, by the rules of kubeadm's SystemVerification. Some versions of kubeadm only warn, and so
 * does this check if the spec ignores SystemVerification.
 */
export const kernel: HostCheck = {
  id: 'kernel',
  name: { en: 'Kernel', zh: '内核' },
  needs: { paths: [kubeletConf, mayDetachMounts] },
  run: (site) => {
    const { spec, cluster, nodes } = site;
    const { version: kubernetes } = spec.kubernetes;
    // `least`: kubeadm's minimum kernel version; `below`: whether it refuses an older one or warns
    const rule = findRelease(kubernetes)?.kernel;
    const hosts = nodes.map(({ name, facts }) => ({ name, kernel: facts.kernel, cgroup: facts.cgroup }));
    // the newest Kubernetes version that all hosts can run; `-` if there is none
    const newest = findNewestSupported(effectiveCapabilities(spec, hosts)).version ?? '-';
    const checkVersion = (node: SiteNode) => {
      const found = node.facts.kernel;
      if (rule === undefined || !isOlderThan(found, rule.least)) return [];
      // how kubeadm treats a kernel below its minimum
      const below = skipsSystemVerification(site, node) ? 'warned' : rule.below;
      const kernelProblem = problem('check.kernel', { found, needs: rule.least, kubernetes, newest, below }, { host: node.name });
      // unlike a blocker, a refusal cannot be overridden by the operator
      return [below === 'refused' ? refusal(kernelProblem) : warning(kernelProblem)];
    };
    const checkOptions = (node: SiteNode) => {
      const { kernel, missingKernelOptions: missing = [] } = node.facts;
      if (missing.length === 0) return [];
      const kernelProblem = problem('check.kernel-options', { kernel, missing }, { host: node.name });
      return [skipsSystemVerification(site, node) ? warning(kernelProblem) : blocker(kernelProblem)];
    };
    return nodes
      .filter(({ facts }) => !isJoined(facts, cluster))
      .flatMap((node) => [...checkVersion(node), ...checkOptions(node)]);
  },
};
