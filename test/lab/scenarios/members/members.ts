import assert from 'node:assert/strict';
import { type LabNode, labSpec, list } from '../../lab.ts';
import { applyAgain, prepare, succeeded } from '../deploy.ts';
import { wholeMachines } from '../footprint.ts';
import { kubectlOutside } from '../kubectl.ts';
import type { Spec } from '../operator.ts';
import { proveFromOutside } from '../proofs.ts';
import { clusterMerged } from '../reconfigure/fields.ts';
import type { Scenario, Stage } from '../stage.ts';
import { grow, replaceAtSameAddress, replaceByAnother, shrink } from './changes.ts';
import { Membership } from './membership.ts';

/** Each change is made so often. The second time Barque is killed in it. */
const runs = 3;
/** The limit for the median of a change's silences, in ms. */
const usualMs = 1500;

/** Masters join, leave and are replaced while the cluster is in use. */
export const members: Scenario = {
  name: 'members',
  shows:
    'one master becomes three; then, three times, five and three again, and a lost one is replaced at its address and at another; killed once in each; no write is lost',
  minutes: 100,
  run: (stage) => play(stage, 'external'),
};

/** The same if kubeadm runs etcd. */
export const membersStacked: Scenario = {
  name: 'members-stacked',
  shows: 'the same where kubeadm runs etcd',
  minutes: 100,
  run: (stage) => play(stage, 'stacked'),
};

/** Kubernetes notices a lost node after 25 s and not after 50. The scenario waits for that six times. */
const soonMissed = (spec: Spec): Spec =>
  clusterMerged(spec, { controllerManager: { extraArgs: [{ name: 'node-monitor-grace-period', value: '25s' }] } });

async function play(stage: Stage, etcd: 'external' | 'stacked'): Promise<void> {
  const { lab, step, check, say } = stage;
  const cluster = await prepare(stage, { etcd, masters: 5, choose: (all) => all.filter(({ name }) => name.endsWith('1')) });
  const { operator, version } = cluster;
  const hosts: readonly LabNode[] = await list(lab);
  const untouched = await wholeMachines(stage, ['m1', 'm2']);
  const specOf = (nodes: typeof hosts) => soonMissed(labSpec(nodes, { etcd, kubernetes: version }));
  await operator.writeSpec(specOf(cluster.nodes));
  await step(`apply: one master and a worker, ${etcd} etcd`, () => succeeded(operator.run('apply')));
  const kubectl = await kubectlOutside(stage, operator, version);
  const membership = new Membership(stage, cluster, hosts, kubectl, specOf);

  await grow(membership);
  for (let run = 1; run <= runs; run++) {
    say(`  run ${run} of ${runs}`);
    await grow(membership);
    await shrink(membership, run === 1 ? untouched : undefined);
    await replaceAtSameAddress(membership);
    await replaceByAnother(membership, run === 1 ? 20 : 0);
  }
  for (const [change, silences] of membership.silences()) {
    if (silences.length < runs) continue;
    const median = [...silences].sort((a, b) => a - b)[(runs - 1) / 2] ?? Infinity;
    say(`        ${change}: median ${median.toFixed(0)} ms of ${silences.map((ms) => ms.toFixed(0)).join(', ')}`);
    await check(`${change}: the median silence is ${usualMs / 1000} s or less`, () => {
      assert.ok(median <= usualMs);
      return Promise.resolve();
    });
  }
  await proveFromOutside(stage, membership.cluster());
  await applyAgain(stage, operator);
}
