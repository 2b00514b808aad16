import assert from 'node:assert/strict';
import { type LabNode, labSpec, list } from '../../lab.ts';
import { changedSteps, checkReapplyIsNoOp, prepareLab, expectSuccess } from '../deploy.ts';
import { readFullFootprints } from '../footprint.ts';
import { kubectlOutside } from '../kubectl.ts';
import type { Spec } from '../operator.ts';
import { verifyClusterExternally } from '../verify-cluster.ts';
import { mergeClusterConfig } from '../reconfigure/fields.ts';
import type { Scenario, Stage } from '../stage.ts';
import { addTwoMasters, replaceAtSameAddress, replaceByAnother, removeTwoMasters } from './changes.ts';
import { Membership } from './membership.ts';

/** The budget for the median of a change's downtimes. */
const medianBudgetMs = 1500;

type Changes = 'resize' | 'replace';

const descriptions: Readonly<Record<Changes, string>> = {
  resize: 'one master becomes three; then, twice, five and three again',
  replace: 'one master becomes three; then, twice, a lost one is replaced at its address and at another',
};

/** Each change is made twice. The second time Barque is killed in it. */
const runs = 2;

const scenario = (group: string, etcd: 'external' | 'stacked', changes: Changes): Scenario => ({
  name: `${group}/${changes}`,
  shows: `${etcd} etcd: ${descriptions[changes]}; Barque is killed once in each change; no write is lost`,
  minutes: 40,
  expectedSeconds: 660,
  run: (stage) => changeMembers(stage, etcd, changes),
});

/** Masters join, leave and are replaced while the cluster is in use. */
export const members: readonly Scenario[] = [
  scenario('members', 'external', 'resize'),
  scenario('members-stacked', 'stacked', 'replace'),
];

/** Kubernetes notices a lost node after 25 s and not after 50. The scenario waits for that at each replacement. */
const withShortGracePeriod = (spec: Spec): Spec =>
  mergeClusterConfig(spec, { controllerManager: { extraArgs: [{ name: 'node-monitor-grace-period', value: '25s' }] } });

async function changeMembers(stage: Stage, etcd: 'external' | 'stacked', changes: Changes): Promise<void> {
  const { lab, step, say } = stage;
  const cluster = await prepareLab(stage, { etcd, masters: 5, choose: (all) => all.filter(({ name }) => name.endsWith('1')) });
  const { operator, version } = cluster;
  const hosts: readonly LabNode[] = await list(lab);
  const untouched = await readFullFootprints(stage, ['m1', 'm2']);
  const buildSpec = (nodes: typeof hosts) => withShortGracePeriod(labSpec(nodes, { etcd, kubernetes: version }));
  await operator.writeSpec(buildSpec(cluster.nodes));
  await step(`apply: one master and a worker, ${etcd} etcd`, () => expectSuccess(operator.run('apply')));
  const kubectl = await kubectlOutside(stage, operator, version);
  const membership = new Membership(stage, cluster, hosts, kubectl, buildSpec);

  await addTwoMasters(membership);
  for (let run = 1; run <= runs; run++) {
    say(`  run ${run} of ${runs}`);
    if (changes === 'resize') {
      await addTwoMasters(membership);
      await removeTwoMasters(membership, run === 1 ? untouched : undefined);
    } else {
      await replaceAtSameAddress(membership);
      await replaceByAnother(membership, run === 1 ? 20 : 0);
    }
  }

  for (const [change, downtimes] of membership.downtimes()) {
    if (downtimes.length < runs) continue;
    // of two, the longer
    const median = downtimes.toSorted((a, b) => a - b)[Math.floor(runs / 2)] ?? Infinity;
    say(`        ${change}: median ${median.toFixed(0)} ms of ${downtimes.map((ms) => ms.toFixed(0)).join(', ')}`);
    stage.budget(`${change}: median API downtime`, median, medianBudgetMs);
  }
  await verifyClusterExternally(stage, membership.cluster());
  if (changes === 'resize')
    await step('the apply after a removal only tests the pod network of the remaining nodes', async () => {
      assert.match(changedSteps(await expectSuccess(operator.run('apply'))).join(), /^pod-network\/m\d$/);
    });
  await checkReapplyIsNoOp(stage, operator);
}
