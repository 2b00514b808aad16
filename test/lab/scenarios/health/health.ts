import assert from 'node:assert/strict';
import { layout } from '../../../../shared/model/layout.ts';
import { onNode } from '../../lab.ts';
import { checkReapplyIsNoOp, expectSuccess } from '../deploy.ts';
import { runDrill } from '../drill/measured.ts';
import { getObjects, isReady, kubectlOutside } from '../kubectl.ts';
import type { Cluster } from '../verify-cluster.ts';
import { type EtcdTopology, onStandardCluster, type SharingScenario } from '../shared-cluster.ts';
import type { Stage } from '../stage.ts';
import { until } from '../until.ts';
import { faultGroups } from './faults.ts';
import { injectAndRepair } from './inject.ts';
import { plantBrokenPaths } from './plant-paths.ts';
import { checkPredictions } from './predict.ts';
import { plantRestartFaults } from './restart-faults.ts';
import { waitForHealthyStatus, checkHealthy, readHealth } from './status.ts';
import { rejoinTwoMembers } from './two-members.ts';

/**
 * Removes Keepalived and the scheduler from two masters and disables a kubelet. No command may report that as healthy, and an apply
 * must repair it.
 */
async function checkHiddenFaultsRepaired(stage: Stage, cluster: Cluster): Promise<void> {
  const { lab, step } = stage;
  const { operator } = cluster;
  const kubectl = await kubectlOutside(stage, operator, cluster.version);
  await step(
    'the manifests of Keepalived and the scheduler are deleted on m2 and m3, and the kubelet of w1 is disabled',
    async () => {
      const removal = `cd ${layout.staticPods} && rm keepalived.yaml kube-scheduler.yaml
      while pgrep -x 'keepalived|kube-scheduler'; do sleep 0.5; done`;
      await Promise.all([onNode(lab, 'm2', removal), onNode(lab, 'm3', removal), onNode(lab, 'w1', 'systemctl disable kubelet')]);
      await until('the API', 30, async () => (await getObjects(kubectl, 'nodes')).every(isReady) || undefined, stage.signal);
    },
  );
  await step(
    'status exits with 1: the cluster would not survive the loss of m1, and three hosts would not survive a reboot',
    async () => {
      const { exitStatus, masters: losses, tolerates, reboots } = await readHealth(stage, operator);
      assert.deepEqual([exitStatus, tolerates], [1, 0]);
      assert.deepEqual(
        losses.filter(({ survives }) => survives !== 'yes'),
        [{ host: 'm1', survives: 'no', lacks: ['endpoint', 'scheduler'] }],
      );
      assert.deepEqual(
        reboots.filter(({ comesBack }) => comesBack === 'no').map(({ host }) => host),
        ['m2', 'm3', 'w1'],
      );
    },
  );
  await step('verify fails', async () => assert.equal((await operator.startInWorkspace('verify').ended).status, 1));
  await step('plan names the five faults', async () => {
    const { warnings, plan } = await operator.run('plan');
    const drift = warnings.filter(({ problem }) => problem.code.startsWith('drift.')).map(({ problem }) => problem.host);
    assert.deepEqual(drift.toSorted(), ['m2', 'm2', 'm3', 'm3', 'w1']);
    assert.ok(['m2', 'm3', 'w1'].every((host) => plan.some(({ id }) => id === `repair-node/${host}`)));
  });
  await step('apply repairs the five faults', async () => {
    const { seconds } = await expectSuccess(operator.run('apply'));
    stage.say(`        repaired in ${seconds.toFixed(1)} s`);
    await waitForHealthyStatus(stage, operator, 0);
  });
}

function faultsScenario(name: string, etcd: EtcdTopology, from: number, to?: number): SharingScenario {
  const groups = faultGroups(etcd).slice(from, to);
  return {
    name,
    shows: `with ${etcd} etcd, each fault is named with its host, and most are repaired: ${groups.map(({ title }) => title).join('; ')}`,
    minutes: 45,
    expectedSeconds: 90 + 75 * groups.length,
    ...onStandardCluster(etcd, 'healthy', async (stage, cluster) => {
      await checkHealthy(stage, cluster, `keepalived, ${etcd} etcd`);
      await injectAndRepair(stage, cluster, groups);
    }),
  };
}

export const healthFaults: readonly SharingScenario[] = [
  faultsScenario('health-faults-stacked/files', 'stacked', 0, 5),
  faultsScenario('health-faults/etcd-and-edits', 'external', 5),
  // the later groups do not depend on the topology
  faultsScenario('health-faults-stacked/etcd', 'stacked', 5, 12),
  {
    name: 'health-faults/paths',
    shows: 'broken paths between parts that run, one at a time: status names each, and an observer confirms it',
    minutes: 45,
    expectedSeconds: 900,
    ...onStandardCluster('external', 'healthy', plantBrokenPaths),
  },
  {
    name: 'health-faults/restarts',
    shows: 'ten faults that strike only at the next restart: status names each beforehand, and the restart confirms it',
    minutes: 40,
    expectedSeconds: 600,
    ...onStandardCluster('stacked', 'changed', plantRestartFaults),
  },
  {
    name: 'health-faults/two-members',
    shows: 'one member goes on alone with --force-new-cluster, and one repair adds the other two again',
    minutes: 30,
    expectedSeconds: 300,
    ...onStandardCluster('external', 'changed', rejoinTwoMembers),
  },
];

export const healthPredictions: SharingScenario = {
  name: 'health-predictions',
  shows: 'five seeded combinations of lost components and blocked paths: a power cut of a master ends as status predicted',
  minutes: 35,
  expectedSeconds: 670,
  // these have both outcomes
  ...onStandardCluster('stacked', 'changed', (stage, cluster) => checkPredictions(stage, cluster, 1, 5)),
};

export const healthApply: SharingScenario = {
  name: 'health-apply',
  shows: 'a cluster with Ready nodes that has lost its redundancy is reported, is repaired by apply, and passes the drill',
  minutes: 30,
  ...onStandardCluster('external', 'healthy', async (stage, cluster) => {
    await checkHiddenFaultsRepaired(stage, cluster);
    await checkReapplyIsNoOp(stage, cluster.operator);
    await stage.check('the drill passes', async () => {
      await expectSuccess(runDrill(stage, cluster));
    });
  }),
};
