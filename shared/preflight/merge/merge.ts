import { systemId, systems } from '../../catalog/systems/all.ts';
import { minorOf } from '../../catalog/upgrade-path.ts';
import type { Site } from '../../cluster/site.ts';
import type { Problem } from '../../problems/problem.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { masters, withHostname } from '../../spec/resolve.ts';
import { type Check, refusal, warning } from '../check.ts';
import { containerdFaults } from './containerd.ts';
import type { MergeFinding, MergeInput } from './fault.ts';
import { flagFindings } from './flags.ts';
import { findRiskyOverrides } from './hazards.ts';
import { findManagedKeyOverrides } from './owned.ts';
import { shapeFaults } from './shapes.ts';

const findFaults = (input: MergeInput): MergeFinding[] =>
  [findManagedKeyOverrides, flagFindings, shapeFaults, containerdFaults, findRiskyOverrides].flatMap((check) => check(input));

/** The problems in a spec's `merge` section (kubeadm and containerd overrides) that can be found without probing hosts. */
export const mergeProblems = (spec: ClusterSpec): Problem[] =>
  masters(spec)
    .slice(0, 1)
    .flatMap((first) => findFaults({ spec, firstMaster: withHostname(first, first.name), cgroupDrivers: ['systemd'] }))
    .map((fault) => fault.problem);

const faultKey = ({ problem: { code, params }, value }: MergeFinding): string => JSON.stringify([code, params, value]);

const buildInput = ({ spec, first, nodes }: Site): MergeInput => ({
  spec,
  firstMaster: first,
  cgroupDrivers: [...new Set(nodes.map(({ facts }) => systems[systemId(facts)]?.cgroupDriver ?? 'systemd'))],
});

/**
 * Checks the overrides in `merge` against the Kubernetes version and the keys that Barque manages. A setting that the cluster
 * runs or ran with is never refused.
 */
export const merge: Check = {
  id: 'merge',
  name: { en: 'Configuration overrides (merge)', zh: 'merge 中的设置' },
  appliesTo: ({ spec }) =>
    [spec.merge.containerd, ...Object.values(spec.merge.kubeadm)].some((map) => Object.keys(map).length > 0),
  run: (site) => {
    const { spec, scope, previousSpecs, backedUp = [] } = site;
    const input = buildInput(site);
    // settings are in effect on an existing cluster (`reconcile`), and once `kubeadm init` has started
    const applied = scope.kind === 'reconcile' || scope.initStarted ? previousSpecs.slice(0, 1) : [];
    // restoring a backup needs the settings that its cluster ran with
    const toRestore = backedUp.filter(({ kubernetes }) => minorOf(kubernetes.version) === minorOf(spec.kubernetes.version));
    const inUse = new Set([...applied, ...toRestore].flatMap((one) => findFaults({ ...input, spec: one })).map(faultKey));
    return findFaults(input).map((fault) => {
      if (!fault.isFatal) return warning(fault.problem);
      if (!inUse.has(faultKey(fault))) return refusal(fault.problem);
      // downgraded to a warning: the cluster already runs with this setting
      return warning({ ...fault.problem, params: { ...fault.problem.params, applied: 'yes' } });
    });
  },
};
