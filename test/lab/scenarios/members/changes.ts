import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { layout } from '../../../../shared/model/layout.ts';
import { run } from '../../command.ts';
import { nodeNetnsPrefix, off, on, onNode, vipAddress } from '../../lab.ts';
import type { BarqueOptions } from '../barque.ts';
import { expectSuccess } from '../deploy.ts';
import { changesBetween, type Footprint, readFullFootprints } from '../footprint.ts';
import { getObjects, isReady } from '../kubectl.ts';
import { reinstall, waitForLogins } from '../in-use/damage.ts';
import { until } from '../until.ts';
import { readStartTimes } from '../in-use/cluster-state.ts';
import type { Membership } from './membership.ts';

/** Adds two masters, and checks that nothing restarts on the existing ones. */
export async function addTwoMasters(membership: Membership): Promise<void> {
  const { stage, masters: before } = membership;
  const { operator } = membership.cluster();
  const joining = membership.spare().slice(0, 2);
  const masters = [...before, ...joining];
  const started = await readStartTimes(stage.lab, before);
  await membership.writeSpec(masters);
  await membership.change({
    title: `${before.length} to ${masters.length} masters`,
    masters,
    start: (options) => operator.start('apply', options),
    resume: () => operator.startInWorkspace('resume'),
  });
  await stage.check('nothing was restarted on the existing masters', async () => {
    assert.deepEqual(await readStartTimes(stage.lab, before), started);
  });
}

/**
 * Removes the two oldest masters.
 * @param untouched the state of their hosts before they joined any cluster
 */
export async function removeTwoMasters(membership: Membership, untouched?: ReadonlyMap<string, Footprint>): Promise<void> {
  const { stage, masters: before } = membership;
  const { operator } = membership.cluster();
  const [leaving, masters] = [before.slice(0, 2), before.slice(2)];
  const [edited = ''] = masters;
  const edit = `# edited before ${leaving.join(' and ')} left`;
  await onNode(stage.lab, edited, `echo '${edit}' >> /etc/barque/keepalived/keepalived.conf`);
  await membership.change({
    title: `${before.length} to ${masters.length} masters`,
    masters,
    start: (options) => operator.operate(['node', 'remove', leaving.join(',')], options),
    resume: () => operator.startInWorkspace('resume'),
  });
  await membership.writeSpec(masters);
  await stage.check(`${edited} has a copy of the manual edit that the removal overwrote`, async () => {
    await onNode(stage.lab, edited, `grep -rx '${edit}' ${layout.state}/discarded`);
  });
  if (untouched === undefined) return;
  await stage.check('the removed hosts are back in their initial state', async () => {
    assert.deepEqual(changesBetween(untouched, await readFullFootprints(stage, leaving)), []);
  });
}

/** The oldest master gets a new disk, and joins again with its name and address. */
export async function replaceAtSameAddress(membership: Membership): Promise<void> {
  const [lost = '', ...others] = membership.masters;
  await membership.stage.step(`${lost} has a new disk`, async () => {
    await reinstall(membership.stage, lost);
    await waitUntilNotReady(membership, lost);
  });
  await replace(membership, 'replaced at the same address', lost, [...others, lost]);
}

/**
 * The oldest master loses its power, and another host takes its place. Then the lost one comes back, is kept out, and is cleaned.
 * @param watchSeconds for how long it is watched before it is cleaned
 */
export async function replaceByAnother(membership: Membership, watchSeconds: number): Promise<void> {
  const { stage } = membership;
  const { lab, step, signal } = stage;
  const [lost = '', ...others] = membership.masters;
  const masters = [...others, ...membership.spare().slice(0, 1)];
  await step(`${lost} is lost`, async () => {
    await off(lab, lost);
    await waitUntilNotReady(membership, lost);
  });
  membership.lost = [lost];
  await membership.writeSpec(masters);
  await replace(membership, 'replaced at another address', lost, masters);

  const { operator, nic } = membership.cluster();
  await step(`${lost} comes back, and does not take the VIP`, async () => {
    await on(lab, lost, { signal });
    // not over SSH, which a host may be too busy to answer while it boots
    const holdsVip = async (name: string) => {
      const [nsenter = '', ...args] = await nodeNetnsPrefix(lab, name);
      return (await run(nsenter, [...args, 'ip', '-o', '-4', 'address', 'show', 'to', `${vipAddress(nic)}/32`])).trim() !== '';
    };
    const watched = [...masters, lost];
    for (let second = 0; second < watchSeconds; second += 2) {
      await sleep(2000, undefined, { signal });
      const held = await Promise.all(watched.map(holdsVip));
      const holders = watched.filter((_, index) => held[index]);
      assert.ok(holders.length === 1 && !holders.includes(lost), `held by ${holders.join(', ') || 'nobody'}`);
    }
  });
  await step(`barque reset --node ${lost}`, async () => {
    await waitForLogins(stage, lost);
    await membership.writeSpec([...masters, lost]);
    await expectSuccess(operator.operate(['reset', '--node', lost, '-f', operator.specFile]).ended);
    await membership.writeSpec(masters);
  });
  membership.lost = [];
}

/** Runs `barque node replace`. After a kill, the same command resumes it. */
function replace(membership: Membership, title: string, lost: string, masters: readonly string[]): Promise<void> {
  const { operator } = membership.cluster();
  const start = (options?: BarqueOptions) =>
    operator.operate(['node', 'replace', lost, '-f', operator.specFile, '-b', operator.bundle], options);
  return membership.change({ title, masters, start, resume: start });
}

/** Waits until Kubernetes has noticed that a node is lost. */
async function waitUntilNotReady({ stage, kubectl }: Membership, node: string): Promise<void> {
  const isLost = async () =>
    (await getObjects(kubectl, 'nodes')).some((one) => one.metadata.name === node && !isReady(one)) || undefined;
  await until(`${node} is not Ready`, 120, isLost, stage.signal, 2000);
}
