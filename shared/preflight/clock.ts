import { medianSkew } from '../cluster/clock-skew.ts';
import type { SiteNode } from '../cluster/site.ts';
import { problem } from '../problems/problem.ts';
import { blocker, type Finding, refusal, warning, type HostCheck } from './check.ts';
import { isExistingNode } from './joined.ts';

/** With a larger difference, new certificates may not be valid yet on a host, or tokens may have expired there. */
const blockerMs = 60_000;
/**
 * Beyond this skew, join credentials have expired on the hosts (they are valid for 20 minutes), or no certificate is valid there
 * yet (they are backdated by a day). The finding is then a `refusal`: a blocker that the operator cannot override.
 */
const isFatalSkew = (ms: number): boolean => ms > 15 * 60_000 || ms < -23 * 3_600_000;
/** etcd warns about a difference of one second between members. */
const warningMs = 1_000;

const toSeconds = (ms: number) => Math.round(ms / 100) / 10;

/**
 * Clocks: if all hosts agree with each other and differ from the local machine, the local machine's clock is wrong. A single host
 * that differs from the median of all hosts is wrong itself.
 */
export const clock: HostCheck = {
  id: 'clock',
  name: { en: 'Clocks', zh: '时钟' },
  run: ({ spec, nodes }) => {
    // existing nodes need no credentials, and a deployment may set the clocks itself
    const needsClock = (node: SiteNode) => !isExistingNode(node) && spec.time.source === 'host';
    const median = medianSkew(nodes.map(({ facts }) => facts.skewMs));
    const localClockFindings =
      Math.abs(median) >= blockerMs
        ? [
            (isFatalSkew(median) && nodes.some(needsClock) ? refusal : blocker)(
              problem('check.operator-clock', { seconds: toSeconds(median), limit: blockerMs / 1000, hosts: nodes.length }),
            ),
          ]
        : [];
    const hostFindings = nodes.flatMap((node): Omit<Finding, 'check'>[] => {
      const offsetMs = node.facts.skewMs - median;
      if (Math.abs(offsetMs) < warningMs) return [];
      const skewProblem = problem('check.clock', { seconds: toSeconds(offsetMs), limit: blockerMs / 1000 }, { host: node.name });
      if (isFatalSkew(node.facts.skewMs) && needsClock(node)) return [refusal(skewProblem)];
      return [Math.abs(offsetMs) >= blockerMs ? blocker(skewProblem) : warning(skewProblem)];
    });
    return [...localClockFindings, ...hostFindings];
  },
  remedy: ({ code }) => (code === 'check.clock' ? ['timedatectl set-ntp true', 'timedatectl status'] : []),
};
