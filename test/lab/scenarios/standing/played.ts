import assert from 'node:assert/strict';
import { explain } from '../../../../shared/problems/problem.ts';
import { virtualAddress } from '../../lab.ts';
import { type Ended, lastWords } from '../barque.ts';
import { changedSteps } from '../deploy.ts';
import { assertExplained } from '../explained.ts';
import { changesBetween, footprints, livingPaths } from '../footprint.ts';
import type { Operator } from '../operator.ts';
import { type Case, type Expectation, expectationOf } from './cases.ts';
import type { Ground } from './ground.ts';
import { allReady } from './harms.ts';
import { everyProcess, lifeChanges, lifeOf } from './life.ts';
import { lostWrites } from './lost-writes.ts';

/** The time limit for an apply, in seconds. */
const patience = 600;

/**
 * Changes that happen without an apply: the VIP, the time of the kubelet's directory, and the mounts and network
 * cards of pods.
 */
const movesByItself = [
  ` ${virtualAddress(1)}/`,
  ' /var/lib/kubelet d ',
  ...['run-barque-containerd-', 'run-netns-cni', 'var-lib-kubelet-pods-', ': veth', ' dev cni0 '],
];

/** Runs a case: changes or damages the cluster, and applies. @throws with everything that is wrong */
export async function playCase(ground: Ground, one: Case): Promise<void> {
  const { stage, masters, cluster, spec } = ground;
  const { lab, say } = stage;
  const expected = expectationOf(one, ground.cluster.topology);
  const faults: string[] = [];
  try {
    await one.harm?.(ground);
    const looked = masters.filter((name) => name !== one.away);
    const names = cluster.nodes.map(({ name }) => name);
    const operator = cluster.operator.with(one.bundle ? { bundle: await one.bundle(ground) } : {});
    await operator.writeSpec(one.spec?.(spec) ?? spec);
    const life = await lifeOf(lab, looked);
    const hosts = await footprints(stage, names, livingPaths);
    const kubeadms = ground.kubeadm.seen().length;

    const ended = await applied(operator);
    faults.push(...endedWrongly(one, expected, ended));
    faults.push(...lifeChanges(life, await lifeOf(lab, looked), one.restarted));
    const touched = expected === 'refused' ? changesBetween(hosts, await footprints(stage, names, livingPaths)) : [];
    faults.push(...touched.filter((line) => !movesByItself.some((one) => line.includes(one))).slice(0, 20));
    faults.push(
      ...ground.kubeadm
        .seen()
        .slice(kubeadms)
        .map(({ node, verb }) => `kubeadm ${verb} ran on ${node}`),
    );
    faults.push(...(await lostWrites(ground, looked)));
    if (faults.length === 0) {
      for (const { code, host, params } of ended.problems) say(`        ${host ?? '-'} ${code} ${JSON.stringify(params)}`);
      await one.then?.(ground);
    }
  } finally {
    await cluster.operator.writeSpec(spec);
    await one.mend?.(ground);
  }
  if (faults.length > 0) throw new Error(faults.join('\n'));
}

/** Applies, and kills the program after the time limit. */
async function applied(operator: Operator): Promise<Ended> {
  const barque = operator.start('apply');
  const limit = setTimeout(barque.kill, patience * 1000);
  return await barque.ended.finally(() => clearTimeout(limit));
}

function endedWrongly({ leadsTo }: Case, expected: Expectation, ended: Ended): string[] {
  if (ended.status === null) return [`apply was killed: not over after ${patience} s`];
  const changed = changedSteps(ended).map((step) => `changed by the apply: ${step}`);
  if (expected === 'no-change') return ended.status === 0 ? changed : [lastWords(ended), ...changed];
  if (ended.status !== 2) return [`not refused: ${lastWords(ended)}`, ...changed];
  if (ended.problems.length === 0) return ['refused without a problem that says why'];
  for (const problem of ended.problems) assertExplained(problem);
  const remedies = ended.problems.flatMap((problem) => explain(problem, 'en').remedies);
  return leadsTo && !remedies.some((text) => leadsTo.test(text))
    ? [`no remedy names ${leadsTo.source}`, lastWords(ended), ...remedies]
    : [];
}

/**
 * Whether the cluster can be repaired with its own spec after a failed case: the same cluster, all nodes Ready, no write lost.
 */
export async function isUsable(ground: Ground): Promise<boolean> {
  const { stage, cluster, masters, life } = ground;
  try {
    assert.equal((await applied(cluster.operator)).status, 0);
    assert.deepEqual(lifeChanges(life, await lifeOf(stage.lab, masters), everyProcess), []);
    assert.deepEqual(await lostWrites(ground, masters), []);
    await allReady(ground);
    return true;
  } catch {
    stage.signal.throwIfAborted();
    return false;
  }
}
