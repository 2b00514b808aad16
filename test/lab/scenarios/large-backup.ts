import assert from 'node:assert/strict';
import { listBackups } from '../../../electron/engine/workspace/backups/backups.ts';
import { onNode } from '../lab.ts';
import type { BarqueResult } from './barque.ts';
import { deploy, expectSuccess } from './deploy.ts';
import { etcdctl } from './etcd.ts';
import type { Scenario } from './stage.ts';
import { readUsage, reportUsage } from './usage.ts';

/** Values just below etcd's limit for a request, 2.03 GB in all. */
const values = { count: 1400, bytes: 1_450_000 };

const formatUsage = ({ seconds, stderr }: BarqueResult): string =>
  `${seconds.toFixed(0)} s, peak memory ${readUsage(stderr).peakMiB.toFixed(0)} MiB`;

/** Backs up and restores a database that is too large for Barque to hold in memory. */
export const largeBackup: Scenario = {
  name: 'large-backup',
  shows: 'backup and restore of a database of 2 GB on one master, with time and peak memory',
  minutes: 60,
  run: async (stage) => {
    const { lab, step, check, say, signal } = stage;
    const { operator } = await deploy(stage, { masters: 1, workers: 0 });
    const on = (command: string) => onNode(lab, 'm1', command, { signal });
    const etcd = (...args: string[]) =>
      etcdctl('external', '--command-timeout=120s', ...args).replace('--command-timeout=5s ', '');
    await step('2 GB of random values are written', () =>
      on(
        `head -c ${values.bytes} /dev/urandom >/tmp/value && seq ${values.count} | xargs -P 2 -I N sh -c '${etcd('put', '/large/N')} </tmp/value >/dev/null'`,
      ),
    );
    const digest = () => on(`${etcd('get', `/large/${values.count}`, '--print-value-only')} | sha256sum`);
    const before = await digest();

    const saved = await step('barque backup', () => expectSuccess(operator.operate(['backup'], { preload: reportUsage }).ended));
    const [backup] = await listBackups({ dir: operator.workspace });
    assert.ok(backup?.tested === true && backup.snapshot.size > 2e9, JSON.stringify(backup?.snapshot));
    say(
      `        backup of ${(backup.snapshot.size / 1e9).toFixed(2)} GB, with its test restore and read back: ${formatUsage(saved)}`,
    );

    await on(etcd('del', '--prefix', '/large/'));
    const restoreArgs = ['restore', backup.name, '--confirm', 'lab', '--skip-backup'];
    const restored = await step('the values are deleted; barque restore', () =>
      expectSuccess(operator.operate(restoreArgs, { preload: reportUsage }).ended),
    );
    say(`        restore, without a backup before it: ${formatUsage(restored)}`);
    await check('all values are back, and no snapshot is left on the master', async () => {
      assert.match(
        await on(etcd('get', '--prefix', '/large/', '--count-only', '-w', 'fields')),
        new RegExp(`"Count" : ${values.count}\\b`),
      );
      assert.equal(await digest(), before);
      assert.equal(await on('ls -A /var/lib/barque/snapshots /var/lib/barque/blobs 2>/dev/null | grep -v -e : -e "^$" || :'), '');
    });
  },
};
