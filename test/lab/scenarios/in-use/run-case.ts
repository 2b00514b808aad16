import assert from 'node:assert/strict';
import { explain } from '../../../../shared/problems/problem.ts';
import { virtualAddress } from '../../lab.ts';
import { type Ended, lastWords } from '../barque.ts';
import { changedSteps } from '../deploy.ts';
import { assertExplained } from '../explained.ts';
import { changesBetween, footprints, runtimePaths } from '../footprint.ts';
import type { Operator } from '../operator.ts';
import { type Case, type Expectation, expectationOf } from './cases.ts';
import type { ClusterInUse } from './cluster-in-use.ts';
import { allReady } from './damage.ts';
import { everyProcess, stateChanges, readClusterState } from './cluster-state.ts';
import { lostWrites } from './lost-writes.ts';

/** The time limit for an apply, in seconds. */
const timeoutSeconds = 600;

/**
 * Changes that happen without an apply: the VIP, the time of the kubelet's directory, and the mounts and network
 * cards of pods.
 */
const changesWithoutApply = [
  ` ${virtualAddress(1)}/`,
  ' /var/lib/kubelet d ',
  ...['run-barque-containerd-', 'run-netns-cni', 'var-lib-kubelet-pods-', ': veth', ' dev cni0 '],
];

/** Runs a case: changes or damages the cluster, and applies. @throws with everything that is wrong */
export async function runCase(inUse: ClusterInUse, one: Case): Promise<void> {
  const { stage, masters, cluster, spec } = inUse;
  const { lab, say } = stage;
  const expected = expectationOf(one, inUse.cluster.topology);
  const faults: string[] = [];
  try {
    await one.damage?.(inUse);
    const looked = masters.filter((name) => name !== one.away);
    const names = cluster.nodes.map(({ name }) => name);
    const operator = cluster.operator.with(one.bundle ? { bundle: await one.bundle(inUse) } : {});
    await operator.writeSpec(one.spec?.(spec) ?? spec);
    const baseline = await readClusterState(lab, looked);
    const hosts = await footprints(stage, names, runtimePaths);
    const kubeadms = inUse.kubeadm.seen().length;

    const ended = await applied(operator);
    faults.push(...outcomeErrors(one, expected, ended));
    faults.push(...stateChanges(baseline, await readClusterState(lab, looked), one.restarted));
    const touched = expected === 'refused' ? changesBetween(hosts, await footprints(stage, names, runtimePaths)) : [];
    faults.push(...touched.filter((line) => !changesWithoutApply.some((one) => line.includes(one))).slice(0, 20));
    faults.push(
      ...inUse.kubeadm
        .seen()
        .slice(kubeadms)
        .map(({ node, verb }) => `kubeadm ${verb} ran on ${node}`),
    );
    faults.push(...(await lostWrites(inUse, looked)));
    if (faults.length === 0) {
      for (const { code, host, params } of ended.problems) say(`        ${host ?? '-'} ${code} ${JSON.stringify(params)}`);
      await one.then?.(inUse);
    }
  } finally {
    await cluster.operator.writeSpec(spec);
    await one.repair?.(inUse);
  }
  if (faults.length > 0) throw new Error(faults.join('\n'));
}

/** Applies, and kills the program after the time limit. */
async function applied(operator: Operator): Promise<Ended> {
  const barque = operator.start('apply');
  const limit = setTimeout(barque.kill, timeoutSeconds * 1000);
  return await barque.ended.finally(() => clearTimeout(limit));
}

function outcomeErrors({ leadsTo }: Case, expected: Expectation, ended: Ended): string[] {
  if (ended.status === null) return [`apply was killed: not over after ${timeoutSeconds} s`];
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
export async function isUsable(inUse: ClusterInUse): Promise<boolean> {
  const { stage, cluster, masters, baseline } = inUse;
  try {
    assert.equal((await applied(cluster.operator)).status, 0);
    assert.deepEqual(stateChanges(baseline, await readClusterState(stage.lab, masters), everyProcess), []);
    assert.deepEqual(await lostWrites(inUse, masters), []);
    await allReady(inUse);
    return true;
  } catch {
    stage.signal.throwIfAborted();
    return false;
  }
}
