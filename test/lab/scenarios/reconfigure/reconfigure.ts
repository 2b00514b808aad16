import assert from 'node:assert/strict';
import { labSpec } from '../../lab.ts';
import { describeExit } from '../barque.ts';
import { checkReapplyIsNoOp, changedSteps, expectSuccess } from '../deploy.ts';
import { kubectlOutside } from '../kubectl.ts';
import type { Spec } from '../operator.ts';
import { type Cluster, verifyClusterExternally } from '../verify-cluster.ts';
import { onStandardCluster, type SharingScenario } from '../shared-cluster.ts';
import type { Stage } from '../stage.ts';
import { until } from '../until.ts';
import { whileWriting } from '../while-writing.ts';
import { mergeClusterConfig, type Field, fieldGroups, fields, hasFlag, type ReconfigureContext } from './fields.ts';
import { withPackage } from './with-package.ts';

const pattern = new RegExp(process.env['BARQUE_LAB_CASES'] ?? '');
const chosen = fields.filter(({ name }) => pattern.test(name));

const group = (name: keyof typeof fieldGroups, expectedSeconds: number, hasBadSettings = false): SharingScenario => ({
  name: `reconfigure/${name}`,
  shows: `each change takes effect, and no write is lost: ${fields.flatMap((field) => (fieldGroups[name].test(field.name) ? [field.name] : [])).join(', ')}${hasBadSettings ? '; a data path is refused; a bad flag stops at the first master' : ''}`,
  minutes: 40,
  expectedSeconds,
  ...onStandardCluster('external', 'changed', (stage, cluster) =>
    changeEach(
      stage,
      cluster,
      chosen.filter((field) => fieldGroups[name].test(field.name)),
      hasBadSettings,
    ),
  ),
});

const allAtOnce: SharingScenario = {
  name: 'reconfigure/stacked',
  shows: 'with stacked etcd, all settings in one apply; another apply is killed and resumed',
  minutes: 40,
  expectedSeconds: 560,
  ...onStandardCluster('stacked', 'changed', async (stage, cluster) => {
    const [context, first] = await withPackageBundle(stage, cluster);
    // host-gw has no port
    const together = chosen.filter(({ name, prepare }) => prepare === undefined && !/taken back$|plugin\.port$/.test(name));
    await checkKilledApply(context, await applyChanges(context, first, 'stacked etcd, all at once', together));
    await verifyClusterExternally(stage, context.cluster);
  }),
};

/** Changes every setting that can be changed, one after the other, while a client writes. */
export const reconfigure: readonly SharingScenario[] = [
  group('api-server', 550),
  group('etcd-and-controllers', 650, true),
  group('nodes-and-network', 650),
  allAtOnce,
];

async function changeEach(stage: Stage, cluster: Cluster, selected: readonly Field[], hasBadSettings: boolean): Promise<void> {
  const [context, deployed] = await withPackageBundle(stage, cluster);
  let spec = deployed;
  for (const field of selected) spec = await applyChanges(context, spec, field.name, [field]);
  if (hasBadSettings) {
    await stage.step('a changed data path is refused, and the advice is to rejoin the nodes', async () => {
      const { operator } = context.cluster;
      await operator.writeSpec({ ...spec, storage: { etcd: '/data/etcd' } });
      const ended = await operator.run('apply');
      assert.equal(ended.status, 2, describeExit(ended));
      assert.ok(ended.problems.every(({ code, params }) => code === 'spec.cannot-change' && params['way'] === 'rejoin'));
    });
    await checkInvalidFlag(context, spec);
  }
  await verifyClusterExternally(stage, context.cluster);
}

/** The cluster with a bundle that has a package, and its spec. */
async function withPackageBundle(stage: Stage, deployed: Cluster): Promise<[ReconfigureContext, Spec]> {
  const operator = deployed.operator.with({ bundle: await withPackage(stage, deployed.operator.bundle) });
  const cluster = { ...deployed, operator };
  const { nodes, version, topology: etcd } = cluster;
  const kubectl = await kubectlOutside(stage, operator, version);
  const masters = nodes.filter(({ role }) => role === 'master');
  return [{ stage, cluster, kubectl, masters }, labSpec(nodes, { etcd, kubernetes: version })];
}

/** Changes settings by one apply, and returns the new spec. */
async function applyChanges(context: ReconfigureContext, before: Spec, title: string, changes: readonly Field[]): Promise<Spec> {
  const { stage, cluster } = context;
  const spec = changes.reduce((current, { change }) => change(current), before);
  for (const { name, prepare } of changes)
    if (prepare) await stage.step(`${name}: the hosts are prepared`, () => prepare(context));
  await cluster.operator.writeSpec(spec);
  await whileWriting(stage, cluster, title, () => expectSuccess(cluster.operator.run('apply')));
  for (const { name, verify } of changes)
    await stage.check(`${name}: the change has taken effect`, async () => {
      await until(name, 60, () => verify(context).then(() => true), stage.signal);
    });
  await checkReapplyIsNoOp(stage, cluster.operator);
  return spec;
}

/** An apply is killed while the second master is changed, and resumed. */
async function checkKilledApply(context: ReconfigureContext, spec: Spec): Promise<void> {
  const { operator } = context.cluster;
  await operator.writeSpec({ ...spec, network: { ...spec.network, nodePorts: '22000-23000' } });
  await whileWriting(context.stage, context.cluster, 'killed in the turn of the second master, and resumed', async () => {
    const barque = operator.start('apply', {
      onEvent: (event) => {
        if (event.type === 'resource-changed' && event.step === 'change-control-plane/m2') barque.kill();
      },
    });
    const killed = await barque.ended;
    assert.equal(killed.status, null, 'it was to be killed');
    const ended = await expectSuccess(operator.startInWorkspace('resume').ended);
    await hasFlag('kube-apiserver', '--service-node-port-range=22000-23000')(context);
    return { seconds: killed.seconds + ended.seconds, events: [...killed.events, ...ended.events] };
  });
}

/** An invalid API server flag stops the rollout at the first master. The cluster stays up, and applying the previous spec repairs it. */
async function checkInvalidFlag({ stage, cluster: { operator } }: ReconfigureContext, spec: Spec): Promise<void> {
  await stage.step('an unknown API server flag stops the rollout at the first master', async () => {
    await operator.writeSpec(mergeClusterConfig(spec, { apiServer: { extraArgs: [{ name: 'no-such-flag', value: '1' }] } }));
    const ended = await operator.run('apply');
    assert.equal(ended.status, 1, describeExit(ended));
    const changedMasters = changedSteps(ended).filter((id) => id.startsWith('change-control-plane/'));
    assert.deepEqual(changedMasters, []);
  });
  await stage.step('applying the previous spec repairs the first master', async () => {
    await operator.writeSpec(spec);
    await expectSuccess(operator.run('apply'));
  });
}
