import assert from 'node:assert/strict';
import { explain } from '../../../../shared/problems/problem.ts';
import { vipAddress } from '../../lab.ts';
import { type BarqueResult, describeExit } from '../barque.ts';
import { changedSteps } from '../deploy.ts';
import { assertExplained } from '../explained.ts';
import { changesBetween, readFootprints, runtimePaths } from '../footprint.ts';
import type { Operator } from '../operator.ts';
import { type Case, type Expectation, expectedOutcome } from './cases.ts';
import { type ClusterInUse, lostWrites } from './cluster-in-use.ts';
import { waitForNodesReady } from './damage.ts';
import { trackedProcesses, stateChanges, readClusterState } from './cluster-state.ts';

/** The time limit for an apply, in seconds. */
const timeoutSeconds = 600;

/** Changes that happen without an apply: the VIP, the time of the kubelet's directory, and the mounts and NICs of pods. */
const changesWithoutApply = [
  ` ${vipAddress(1)}/`,
  ' /var/lib/kubelet d ',
  ...['run-barque-containerd-', 'run-netns-cni', 'var-lib-kubelet-pods-', ': veth', ' dev cni0 '],
];

/** Runs a case: changes or damages the cluster, and applies. @throws with everything that is wrong */
export async function runCase(inUse: ClusterInUse, testCase: Case): Promise<void> {
  const { stage, masters, cluster, spec } = inUse;
  const { lab, say } = stage;
  const expected = expectedOutcome(testCase, inUse.cluster.topology);
  const errors: string[] = [];
  try {
    await testCase.damage?.(inUse);
    const checkedMasters = masters.filter((name) => name !== testCase.lostMaster);
    const names = cluster.nodes.map(({ name }) => name);
    const operator = cluster.operator.with(testCase.bundle ? { bundle: await testCase.bundle(inUse) } : {});
    await operator.writeSpec(testCase.spec?.(spec) ?? spec);
    const baseline = await readClusterState(lab, checkedMasters);
    const hosts = await readFootprints(stage, names, runtimePaths);
    const kubeadmRunsBefore = inUse.kubeadm.processes().length;

    const ended = await applyWithTimeout(operator);
    errors.push(...outcomeErrors(testCase, expected, ended));
    errors.push(...stateChanges(baseline, await readClusterState(lab, checkedMasters), testCase.restarted));
    const touched = expected === 'refused' ? changesBetween(hosts, await readFootprints(stage, names, runtimePaths)) : [];
    errors.push(...touched.filter((line) => !changesWithoutApply.some((one) => line.includes(one))).slice(0, 20));
    errors.push(
      ...inUse.kubeadm
        .processes()
        .slice(kubeadmRunsBefore)
        .map(({ node, verb }) => `kubeadm ${verb} ran on ${node}`),
    );
    errors.push(...(await lostWrites(inUse, checkedMasters)));
    if (errors.length === 0) {
      for (const { code, host, params } of ended.problems) say(`        ${host ?? '-'} ${code} ${JSON.stringify(params)}`);
      await testCase.then?.(inUse);
    }
  } finally {
    await cluster.operator.writeSpec(spec);
    await testCase.repair?.(inUse);
  }
  if (errors.length > 0) throw new Error(errors.join('\n'));
}

/** Applies, and kills the program after the time limit. */
async function applyWithTimeout(operator: Operator): Promise<BarqueResult> {
  const barque = operator.start('apply');
  const timer = setTimeout(barque.kill, timeoutSeconds * 1000);
  return await barque.ended.finally(() => clearTimeout(timer));
}

function outcomeErrors({ remedyPattern }: Case, expected: Expectation, ended: BarqueResult): string[] {
  if (ended.status === null) return [`apply was killed: not over after ${timeoutSeconds} s`];
  const changed = changedSteps(ended).map((step) => `changed by the apply: ${step}`);
  if (expected === 'no-change') return ended.status === 0 ? changed : [describeExit(ended), ...changed];
  if (ended.status !== 2) return [`not refused: ${describeExit(ended)}`, ...changed];
  if (ended.problems.length === 0) return ['refused without a problem that says why'];
  for (const problem of ended.problems) assertExplained(problem);
  const remedies = ended.problems.flatMap((problem) => explain(problem, 'en').remedies);
  return remedyPattern && !remedies.some((text) => remedyPattern.test(text))
    ? [`no remedy names ${remedyPattern.source}`, describeExit(ended), ...remedies]
    : [];
}

/**
 * Whether the cluster can be repaired with its own spec after a failed case: the same cluster, all nodes Ready, no write lost.
 */
export async function isUsable(inUse: ClusterInUse): Promise<boolean> {
  const { stage, cluster, masters, baseline } = inUse;
  try {
    assert.equal((await applyWithTimeout(cluster.operator)).status, 0);
    assert.deepEqual(stateChanges(baseline, await readClusterState(stage.lab, masters), trackedProcesses), []);
    assert.deepEqual(await lostWrites(inUse, masters), []);
    await waitForNodesReady(inUse);
    return true;
  } catch {
    stage.signal.throwIfAborted();
    return false;
  }
}
