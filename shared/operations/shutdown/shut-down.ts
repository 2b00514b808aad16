import { resolveNetwork } from '../../components/chosen.ts';
import { isServing } from '../../cluster/state.ts';
import { etcdClientPki } from '../planner/etcd.ts';
import { healthCheck } from '../planner/restart.ts';
import type { StepDraft } from '../planner/step.ts';
import { problem } from '../../problems/problem.ts';
import type { CommandResource } from '../../plan/resources/command.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { type SiteNode, firstMember } from '../../cluster/site.ts';
import * as power from './steps.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { StepKind } from '../../plan/step-kind.ts';
import { wipedHostWarnings, excludeWipedHosts } from '../wiped-hosts.ts';
import type { ObservedCluster, Planner } from '../operation.ts';
import type { ShutDownRequest } from './request.ts';
import { etcdNodes } from '../../spec/roles.ts';

/**
 * Stops a whole cluster: workloads first, then the control plane, then etcd, then the hosts. No node is cordoned or drained, and
 * every unit stays enabled, so that the cluster comes back automatically when its hosts boot (docs/decisions/shutting-down.md).
 */
export const shutDown: Planner<ShutDownRequest> = {
  plan: (cluster, { powerOff = false }) => ({
    refused: [], // no blockers
    warnings: [
      ...cluster.unreachable.map(({ name }) => problem('shut-down.unreached', {}, { host: name })),
      ...wipedHostWarnings(cluster),
    ],
    steps: buildSteps(cluster, powerOff),
    backup: 'if-possible',
    recordOnSuccess: (record) => record,
  }),
};

// without its kubelet no container starts again
const stopKubelet = ({ layout }: SiteNode): Resource => ({ kind: 'stopped', unit: layout.kubeletUnit });

function buildSteps(cluster: ObservedCluster, powerOff: boolean): StepDraft[] {
  const { spec, nodes, first } = excludeWipedHosts(cluster);
  const isStacked = spec.etcd.topology === 'stacked';
  const stepsOn = (
    kind: StepKind,
    targets: readonly SiteNode[],
    before: readonly StepDraft[],
    buildResources: (node: SiteNode) => readonly Resource[],
  ) =>
    targets.map((node): StepDraft => ({
      phase: 'power',
      kind,
      node,
      resources: buildResources(node),
      needs: before.map((step) => stepId(step.kind, step.node)),
    }));

  // workloads need DNS, the pod network and their volume drivers until they have stopped
  const systemNamespaces = ['kube-system', ...resolveNetwork(spec.network.plugin).namespaces].map((namespace) => ({ namespace }));
  const workloads = stepsOn(power.stopWorkloads, nodes, [], (node) => [
    stopKubelet(node),
    // stops all containers except these
    { kind: 'no-containers', but: systemNamespaces },
  ]);
  const etcd = isStacked ? [{ namespace: 'kube-system', container: 'etcd' }] : [];
  const systemPods = stepsOn(power.stopSystemPods, nodes, workloads, (node) => [
    stopKubelet(node),
    { kind: 'no-containers', but: etcd },
  ]);
  const etcdConsistencyCheck = hasAllEtcdMembers(cluster)
    ? stepsOn(power.checkEtcdConsistency, [firstMember({ first, nodes })], systemPods, ({ layout }) => [
        // all members have the same data hash
        healthCheck({ name: 'etcd-hashes-match', pki: etcdClientPki(spec, layout) }, 60),
      ]).map((step): StepDraft => ({ ...step, phase: 'verify', risk: 'read-only' }))
    : [];
  const etcdStops = stepsOn(power.stopEtcd, etcdNodes({ nodes }), [...systemPods, ...etcdConsistencyCheck], ({ layout }) => [
    isStacked ? { kind: 'no-containers', but: [] } : { kind: 'stopped', unit: layout.etcdUnit },
  ]);
  const powerOffs = powerOff
    ? stepsOn(power.powerOff, cluster.nodes, [...systemPods, ...etcdStops], () => [schedulePowerOff])
    : [];
  return [...workloads, ...systemPods, ...etcdConsistencyCheck, ...etcdStops, ...powerOffs];
}

/**
 * Whether all etcd members are serving, so that their data can be compared. If they agree after writes have stopped, no data is
 * lost when a member does not come back.
 */
const hasAllEtcdMembers = ({ record, observed }: ObservedCluster): boolean =>
  etcdNodes(record).every(({ name }) => isServing(observed.hosts.find(({ host }) => host === name)?.etcd));

const timer = 'barque-power-off';
/** Powers off after a minute, like shutdown(8). By then the run has ended, even if Barque runs on one of these hosts. */
const schedulePowerOff: CommandResource = {
  kind: 'command',
  unit: 'schedule-power-off',
  argv: [
    ...['systemd-run', `--unit=${timer}`, '--on-active=60', '--timer-property=AccuracySec=1s'],
    ...['systemctl', 'poweroff'],
  ],
  done: ['systemctl', 'is-active', `${timer}.timer`],
  timeoutSeconds: 30,
  undo: 'none-needed',
};
