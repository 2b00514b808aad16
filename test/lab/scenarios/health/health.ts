import assert from 'node:assert/strict';
import { when } from '../../../../shared/health/diagnosis.ts';
import { layout } from '../../../../shared/model/layout.ts';
import { allButForwarding, onNode } from '../../lab.ts';
import { checkReapplyIsNoOp, prepareLab, expectSuccess } from '../deploy.ts';
import { runDrill } from '../drill/measured.ts';

import { prepareLvsSite } from '../endpoints/lvs.ts';
import { getObjects, isReady, kubectlOutside } from '../kubectl.ts';
import type { Cluster } from '../verify-cluster.ts';
import { buildRelease, findMissingCommit, releases } from '../releases.ts';
import { type EtcdTopology, onStandardCluster, type SharingScenario } from '../shared-cluster.ts';
import type { Scenario, Stage } from '../stage.ts';
import { readStartTimes } from '../in-use/cluster-state.ts';
import { until } from '../until.ts';
import { type FaultGroup, faultGroups } from './faults.ts';
import { injectAndRepair } from './inject.ts';
import { plantBrokenPaths } from './plant-paths.ts';
import { checkPredictions } from './predict.ts';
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

/** The groups of faults in two halves. */
const halves = { files: [0, 5], 'etcd-and-edits': [5, Infinity] } as const;

function faultsScenario(etcd: EtcdTopology): SharingScenario {
  const name = `health-faults${etcd === 'stacked' ? '-stacked' : ''}`;
  const inject = (groups: readonly FaultGroup[]) => async (stage: Stage, cluster: Cluster) => {
    await checkHealthy(stage, cluster, `keepalived, ${etcd} etcd`);
    await injectAndRepair(stage, cluster, groups);
  };
  return {
    name,
    shows: `faults of a running cluster, a few at a time, with ${etcd} etcd: each is named with its host, and most are repaired`,
    minutes: 75,
    ...onStandardCluster(etcd, 'changed', async (stage, cluster) => {
      await inject(faultGroups(etcd))(stage, cluster);
      if (etcd === 'external') await plantBrokenPaths(stage, cluster);
      await rejoinTwoMembers(stage, cluster, etcd);
    }),
    parts: [
      ...Object.entries(halves).map(([half, [from, to]]) => {
        const groups = faultGroups(etcd).slice(from, to);
        return {
          name: `${name}/${half}`,
          shows: groups.map(({ title }) => title).join('; '),
          minutes: 30,
          expectedSeconds: 90 + 75 * groups.length,
          ...onStandardCluster(etcd, 'healthy', inject(groups)),
        };
      }),
      ...when(etcd === 'external', () => ({
        name: `${name}/paths`,
        shows: 'broken paths between parts that run, one at a time: status names each, and an observer confirms it',
        minutes: 45,
        expectedSeconds: 900,
        ...onStandardCluster(etcd, 'healthy', plantBrokenPaths),
      })),
      {
        name: `${name}/two-members`,
        shows: 'one member goes on alone with --force-new-cluster, and one repair adds the other two again',
        minutes: 30,
        expectedSeconds: 300,
        ...onStandardCluster(etcd, 'changed', (stage, cluster) => rejoinTwoMembers(stage, cluster, etcd)),
      },
    ],
  };
}

export const healthFaults: readonly SharingScenario[] = [faultsScenario('external'), faultsScenario('stacked')];

const withPredictions = (first: number, last: number) =>
  onStandardCluster('stacked', 'changed', (stage, cluster) => checkPredictions(stage, cluster, first, last));

export const healthPredictions: SharingScenario = {
  name: 'health-predictions',
  shows: 'ten seeded combinations of lost components and blocked paths: a power cut of a master ends as status predicted',
  minutes: 60,
  ...withPredictions(1, 10),
  // each has both outcomes
  parts: [1, 6].map((first) => ({
    name: `health-predictions/${first}-${first + 4}`,
    shows: `combinations ${first} to ${first + 4}`,
    minutes: 35,
    expectedSeconds: 670,
    ...withPredictions(first, first + 4),
  })),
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

export const healthLvs: Scenario = {
  name: 'health-lvs',
  shows: 'status has no finding but advice for a new cluster with LVS',
  minutes: 25,
  run: async (stage) => {
    const { cluster } = await prepareLvsSite(stage);
    await stage.step('apply', () => expectSuccess(cluster.operator.run('apply')));
    await checkHealthy(stage, cluster, 'lvs');
  },
};

export const healthReleased: Scenario = {
  name: 'health-released',
  shows: `a cluster made by ${releases.third} has no finding but advice, and its lost files are made again without a baseline`,
  minutes: 20,
  lacks: () => findMissingCommit(releases.third),
  run: async (stage) => {
    const { lab, step } = stage;
    const program = await buildRelease(stage, releases.third);
    const cluster = await prepareLab(stage, { etcd: 'stacked', without: allButForwarding });
    const { operator } = cluster;
    await step(`deployed by ${releases.third}`, () => expectSuccess(operator.run('apply', { program })));
    await checkHealthy(stage, cluster, `made by ${releases.third}`);
    const started = await readStartTimes(lab, ['m1']);
    await step('delete files that only kubeadm and the templates can regenerate', async () => {
      await onNode(lab, 'm2', `cd ${layout.staticPods} && rm kube-scheduler.yaml keepalived.yaml && : >kube-apiserver.yaml`);
      await onNode(lab, 'm3', `: >${layout.staticPods}/etcd.yaml && rm ${layout.kubeletFlags}`);
      await onNode(lab, 'w1', `: >${layout.kubeletConfig} && rm ${layout.containerdConfig} && systemctl restart kubelet`);
      const { findings } = await readHealth(stage, operator);
      assert.equal(findings.filter(({ problem }) => problem.code === 'drift.file-lost').length, 7);
    });
    await step('apply restores the files, restarts nothing on m1, and records a baseline', async () => {
      await expectSuccess(operator.run('apply'));
      const { findings } = await waitForHealthyStatus(stage, operator, 0);
      assert.ok(!findings.some(({ problem }) => problem.code.startsWith('drift.')));
      assert.deepEqual(await readStartTimes(lab, ['m1']), started);
    });
    await checkReapplyIsNoOp(stage, operator);
    await step('verify', () => expectSuccess(operator.startInWorkspace('verify').ended));
  },
};
