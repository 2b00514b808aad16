import assert from 'node:assert/strict';
import { onNode } from '../../lab.ts';
import { describeExit } from '../barque.ts';
import { expectSuccess } from '../deploy.ts';
import { moveEtcdLeader } from '../endpoints/masters.ts';
import { getObjects, isReady, type Kubectl, kubectlOutside } from '../kubectl.ts';
import type { Cluster } from '../verify-cluster.ts';
import type { Stage } from '../stage.ts';
import { expireFile } from '../in-use/expire.ts';
import { until } from '../until.ts';
import { type Fault, type FaultGroup } from './faults.ts';
import { waitForHealthyStatus, formatFinding, type Finding, readHealth } from './status.ts';

const matchesFault = ({ on, ofCluster, code, params = {}, evidence }: Fault, { problem }: Finding): boolean =>
  problem.code === code &&
  problem.host === (ofCluster ? undefined : on) &&
  Object.entries(params).every(([key, value]) => problem.params[key] === value) &&
  (evidence?.test((problem.evidence ?? []).join('\n')) ?? true);

/** Injects the faults group by group. `barque status` must report each, and the group's single repair must remove it. */
export async function injectAndRepair(stage: Stage, cluster: Cluster, groups: readonly FaultGroup[]): Promise<void> {
  const { step, say } = stage;
  const kubectl = await kubectlOutside(stage, cluster.operator, cluster.version);
  const chosen = new RegExp(process.env['BARQUE_LAB_CASES'] ?? '');
  const selectedGroups = groups.filter(({ title }) => chosen.test(title));
  const written: string[] = [];
  for (const group of selectedGroups) {
    const name = `before-${Date.now()}`;
    await kubectl(['create', 'configmap', name]);
    written.push(name);
    await step(`${group.title}: status reports all ${group.faults.length} faults`, () =>
      injectAndAwaitFindings(stage, cluster, group),
    );
    await step(`${group.title}: repaired ${group.cure === 'by-hand' ? 'by hand' : 'by one command'}`, async () => {
      await repairGroup(stage, cluster, group);
      for (const { on, isGone } of group.faults) await onNode(stage.lab, on, isGone);
      await assertClusterWorks(stage, kubectl, written);
    });
  }
  const count = (...cures: readonly FaultGroup['cure'][]): number =>
    selectedGroups.filter(({ cure }) => cures.includes(cure)).flatMap(({ faults }) => faults).length;
  say(
    `        ${count('repair', 'discard-edits', 'by-hand')} faults named; repaired: ${count('repair')} by \`repair\`, ` +
      `${count('discard-edits')} by \`repair --discard-edits\`, ${count('by-hand')} by hand`,
  );
}

async function injectAndAwaitFindings(stage: Stage, cluster: Cluster, { faults }: FaultGroup): Promise<void> {
  const { operator } = cluster;
  const followers = faults.filter(({ ofFollower }) => ofFollower).map(({ on }) => on);
  if (followers.length > 0) await moveEtcdLeader(stage, cluster, (name) => !followers.includes(name));
  for (const { on, plant } of faults)
    await (typeof plant === 'string'
      ? onNode(stage.lab, on, plant)
      : expireFile(stage.lab, on, plant.expires, operator.workspace));
  await until(
    'every fault is reported',
    120,
    async () => {
      const { findings, exitStatus } = await readHealth(stage, operator);
      const unreported = faults.filter((fault) => !findings.some((one) => matchesFault(fault, one))).map(({ what }) => what);
      assert.ok(unreported.length === 0, `${unreported.join('; ')} is not among:\n${findings.map(formatFinding).join('\n')}`);
      assert.ok(findings.every(({ cause, consequence, cure }) => cause !== '' && consequence !== '' && cure.length > 0));
      assert.equal(exitStatus, 1);
      return true;
    },
    stage.signal,
  );
}

async function repairGroup(stage: Stage, { operator }: Cluster, { cure, faults }: FaultGroup): Promise<void> {
  const repair = (...flags: readonly string[]) => operator.operate(['repair', '-b', operator.bundle, ...flags]).ended;
  if (cure === 'by-hand') {
    for (const { on, byHand = 'false' } of faults) await onNode(stage.lab, on, byHand);
    await waitForHealthyStatus(stage, operator);
    return;
  }
  if (cure === 'discard-edits') {
    const ended = await repair();
    assert.equal(ended.status, 1, describeExit(ended));
    for (const { on, isGone, what } of faults)
      await assert.rejects(onNode(stage.lab, on, isGone), `${what}: reverted without --discard-edits`);
  }
  await expectSuccess(repair(...(cure === 'repair' ? [] : ['--discard-edits'])));
  await waitForHealthyStatus(stage, operator, 30);
}

/** Independent of Barque: no object is lost, and every node and system pod is Ready. */
async function assertClusterWorks({ signal }: Stage, kubectl: Kubectl, written: readonly string[]): Promise<void> {
  await until(
    'every node and system pod is Ready',
    60,
    async () => {
      await kubectl(['get', 'configmap', ...written]);
      const objects = await getObjects(kubectl, '--all-namespaces', 'nodes,pods');
      assert.deepEqual(
        objects.filter((one) => !isReady(one)).map(({ metadata }) => metadata.name),
        [],
      );
      return true;
    },
    signal,
  );
}
