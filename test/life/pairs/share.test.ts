import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { launchJudge } from './launch.ts';

// Two small parts of the matrix, which `npm run pairs` runs whole. BARQUE_SEED chooses another share.
const round = process.env['BARQUE_SEED'] ?? '1';
const timeout = 1_200_000;

/** @returns the number of cases, all of which have passed */
async function expectToPass(args: readonly string[], signal: AbortSignal): Promise<number> {
  const folder = await mkdtemp(join(tmpdir(), 'barque-share-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  let output = '';
  const status = await launchJudge([...args, '--results', join(folder, 'results.jsonl')], (text) => (output += text), signal);
  process.stdout.write(output);
  expect(status, output).toBe(0);
  return Number(/^(\d+) cases/m.exec(output)?.[1]);
}

test(
  'pairs that have lost data, trusted a dropped CA, left files or had no way out end healthy',
  { timeout },
  async ({ signal }) => {
    const cases = [
      'stacked:restored-on-one-master:finished:relocate:same',
      'stacked:move-vip:kill@endpoint/update-system-addresses:rotate-ca-trust:same',
      'stacked:change-hardening:kill@control-plane:restore:same',
      'stacked:add-worker:kill@verify:upgrade:same',
      'external:move-master:kill@etcd:restore:same',
      'stacked:roll-back:kill@etcd:roll-back:same',
      'stacked:roll-back:kill@prepare:backup:copy',
      'stacked:roll-back:kill@verify:restore:same',
      'external:rotate-ca-drop:lose@certificates:reset:copy',
      'stacked:relocate:kill@etcd/recover-etcd:relocate:copy',
      'stacked:replace-master:lose@etcd:replace-master:same',
      'stacked:replace-master:lose@verify:replace-master:same',
      'stacked:move-vip:lose@endpoint/update-system-addresses:renew:copy',
      'stacked:master-died-in-transit:finished:restore:same',
      'stacked:deployed-anew-after-rotation:finished:restore:same',
      'stacked:change-hardening:lose@workers:restore:copy',
      'stacked:roll-back:lose@leave:drill:copy',
      'stacked:replace-master:lose@endpoint:replace-master:same',
      'stacked:rotate-ca-trust:finished:rotate-ca-switch:copy',
      'external:roll-back:lose@packages:uncordon:same',
      'stacked:renew:kill@certificates:remove-master:copy',
      'stacked:add-worker:lose@packages:reset:copy',
      'external:roll-back:lose@prepare:extend-ca:copy',
      'external:add-worker:lose@packages:restore:copy',
      'external:add-worker:kill@verify:relocate:same',
      'external:move-master:kill@etcd:replace-master:copy',
      'external:rotate-ca-switch:finished:remove-master:copy',
      'stacked:replace-master:kill@verify:upgrade:copy',
      'external:move-master:lose@etcd:replace-master:same',
      'external:move-master:kill@maintenance:relocate:same',
      'external:roll-back:kill@endpoint:replace-master:same',
      'stacked:roll-back:lose@endpoint:replace-master:copy',
      'stacked:relocate:kill@control-plane:remove-master:same',
      'stacked:move-vip:kill@verify/etcd-health:restore:same',
      'stacked:replace-master:lose@prepare:replace-master:copy',
      'stacked:rotate-ca-trust:lose@etcd:relocate:same',
      'external:roll-back:kill@packages:replace-master:copy',
      'stacked:upgrade:kill@images:repair:copy',
      'stacked:relocate:kill@network:drain:copy',
      'stacked:change-hardening:kill@control-plane:verify:copy',
      'external:defrag:kill@etcd:drain:same',
      'external:reboot:kill@maintenance:move-vip:same',
      'adopted:restore:lose@control-plane:undo-restore:same',
      'adopted:restore:kill@etcd:renew:copy',
      'adopted:renew:kill@certificates:release:same',
      'etcd-hosts:move-member:kill@etcd:replace-master:copy',
      'etcd-hosts:move-member:kill@etcd:restore:same',
      'etcd-moving:move-etcd:lose@etcd:relocate:same',
      'etcd-moving:move-etcd:kill@leave:upgrade:copy',
    ];
    expect(await expectToPass(cases, signal)).toBe(cases.length);
  },
);

test(
  `every operation after a restore or a shutdown, stopped as in round ${round}, ends healthy by Barque’s advice`,
  { timeout },
  async ({ signal }) => {
    expect(await expectToPass(['--round', round, '*:restore', '*:shutdown'], signal)).toBeGreaterThan(50);
  },
);
