import { networkOf } from '../../components/chosen.ts';
import { isServing } from '../../cluster/state.ts';
import { etcdClientPkiOf } from '../planner/etcd.ts';
import { healthCheck } from '../planner/restart.ts';
import type { StepDraft } from '../planner/step.ts';
import { problem } from '../../problems/problem.ts';
import type { CommandResource } from '../../plan/resources/command.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { SiteNode } from '../../cluster/site.ts';
import * as power from './steps.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { StepKind } from '../../plan/step-kind.ts';
import { emptiedIn, withoutEmptied } from '../emptied.ts';
import type { FoundCluster, Planner } from '../operation.ts';
import type { ShutDownRequest } from './request.ts';

/**
 * A whole cluster stops: workloads first, then the control plane, then etcd, then the hosts. No node is cordoned or drained, and every unit stays
 * enabled, so that the cluster comes back by itself however its hosts are started (docs/decisions/shutting-down.md).
 */
export const shutDown: Planner<ShutDownRequest> = {
  plan: (cluster, { powerOff = false }) => ({
    refused: [],
    warnings: [...cluster.away.map(({ name }) => problem('shut-down.unreached', {}, { host: name })), ...emptiedIn(cluster)],
    steps: stepsOf(cluster, powerOff),
    backup: 'if-possible',
    after: (record) => record,
  }),
};

// without its kubelet no container starts again
const noKubelet = ({ layout }: SiteNode): Resource => ({ kind: 'stopped', unit: layout.kubeletUnit });

function stepsOf(cluster: FoundCluster, powerOff: boolean): StepDraft[] {
  const { spec, nodes, masters, first } = withoutEmptied(cluster);
  const isStacked = spec.etcd.topology === 'stacked';
  const each = (
    kind: StepKind,
    on: readonly SiteNode[],
    before: readonly StepDraft[],
    resourcesOf: (node: SiteNode) => readonly Resource[],
  ) =>
    on.map((node): StepDraft => ({
      ...{ phase: 'power', kind, node, resources: resourcesOf(node) },
      needs: before.map((step) => stepId(step.kind, step.node)),
    }));

  // workloads need DNS, the pod network and their volumes' drivers until they have ended
  const system = ['kube-system', ...networkOf(spec.network.plugin).namespaces].map((namespace) => ({ namespace }));
  const workloads = each(power.stopWorkloads, nodes, [], (node) => [noKubelet(node), { kind: 'no-containers', but: system }]);
  const etcd = isStacked ? [{ namespace: 'kube-system', container: 'etcd' }] : [];
  const systemPods = each(power.stopSystemPods, nodes, workloads, (node) => [
    noKubelet(node),
    { kind: 'no-containers', but: etcd },
  ]);
  const level = isWhole(cluster)
    ? each(power.etcdLevel, [first], systemPods, ({ layout }) => [
        healthCheck({ name: 'etcd-agrees', pki: etcdClientPkiOf(spec, layout) }, 60),
      ]).map((step): StepDraft => ({ ...step, phase: 'verify', risk: 'read-only' }))
    : [];
  const members = each(power.stopEtcd, masters, [...systemPods, ...level], ({ layout }) => [
    isStacked ? { kind: 'no-containers', but: [] } : { kind: 'stopped', unit: layout.etcdUnit },
  ]);
  const hosts = powerOff ? each(power.powerOff, cluster.nodes, [...systemPods, ...members], () => [off]) : [];
  return [...workloads, ...systemPods, ...level, ...members, ...hosts];
}

/**
 * Whether every member of etcd is there to be compared. Nobody writes any more then: whichever master does not survive the time without power,
 * the others have all that it had.
 */
const isWhole = ({ record, observed }: FoundCluster): boolean =>
  record.nodes
    .filter(({ master }) => master)
    .every(({ name }) => isServing(observed.hosts.find(({ host }) => host === name)?.etcd));

const timer = 'barque-power-off';
/** In a minute, as shutdown(8) does it: by then the run has ended, also one that is done from one of these hosts. */
const off: CommandResource = {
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
