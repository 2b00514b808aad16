import { spawnSync } from 'node:child_process';
import { mkdir, mkdtemp, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { layout } from '../../../../shared/model/layout.ts';
import { backupScript } from '../../../../shared/templates/scheduled-backup.ts';

let dir: string;
let kept: string;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-scheduled-'));
  kept = join(dir, 'backups');
});
afterEach(() => rm(dir, { recursive: true }));

interface Member {
  readonly id: string;
  readonly learner?: boolean;
}
const member = ({ id, learner = false }: Member, leader: string, size = 20_000_000) =>
  [`"ClusterID" : 7`, `"MemberID" : ${id}`, `"Revision" : 9`, `"Version" : "3.6.5"`, `"DBSize" : ${size}`, `"DBSizeInUse" : 1`]
    .concat([`"Leader" : ${leader}`, `"IsLearner" : ${learner}`, `"RaftIndex" : 3`, `"Endpoint" : "https://10.0.0.11:2379"`, ''])
    .join('\n');

const program = (name: string, does: string) => writeFile(join(dir, name), `#!/bin/sh\n${does}\n`, { mode: 0o755 });

/** Runs the script on the master with the member `own`; the time is in hours since the epoch. */
async function runOn(
  own: string,
  { members = [{ id: '1' }, { id: '2' }, { id: '30' }], leader = '1', hour = 0, free = 9_000_000, size = 20_000_000 } = {},
) {
  const cluster = members.map((one) => member(one, leader, size)).join('\n');
  const alone = members
    .filter(({ id }) => id === own)
    .map((one) => member(one, leader, size))
    .join('\n');
  await program(
    'etcdctl',
    `case "$*" in
*--cluster*) cat <<'X'
${cluster}
X
;;
*"endpoint status"*) cat <<'X'
${alone}
X
;;
*"snapshot save "*) for path; do :; done; echo data >"$path" ;;
*) exit 9 ;;
esac`,
  );
  await program(
    'date',
    `case $1 in +%s) echo ${hour * 3600 + 5} ;; *) echo 20260131-${String(hour).padStart(2, '0')}0005 ;; esac`,
  );
  await program('df', `echo head; echo "/dev/sda1 99999999 1 ${free} 1% /"`);
  const pki = { ca: '/ca', certificate: '/crt', key: '/key' };
  const text = backupScript({ interval: '1h', retention: 2 }, pki).replaceAll(layout.backups, kept).replaceAll(layout.bin, dir);
  await writeFile(join(dir, 'script'), text);
  return spawnSync('/bin/sh', [join(dir, 'script')], { env: { PATH: `${dir}:/usr/bin:/bin` }, encoding: 'utf8' });
}
const made = () => readdir(kept).catch(() => []);

describe('the scheduled backup', () => {
  test('is made by one master at a time: those that do not lead take turns', async () => {
    const turns = [];
    for (const hour of [0, 1, 2, 3])
      for (const own of ['1', '2', '30']) {
        expect(await runOn(own, { hour })).toMatchObject({ status: 0, stderr: '' });
        if ((await made()).length > 0) turns.push(own);
        await rm(kept, { recursive: true, force: true });
      }
    expect(turns).toEqual(['2', '30', '2', '30']);
  });

  test('is made by the leader where nobody else has a vote', async () => {
    await runOn('1', { members: [{ id: '1' }, { id: '2', learner: true }] as never });
    expect(await made()).toEqual(['20260131-000005.db']);
  });

  test('can be read by root only, and replaces the oldest', async () => {
    await mkdir(kept);
    await writeFile(join(kept, '20260131-000005.db.part'), '');
    for (const hour of [0, 2, 4]) await runOn('2', { hour });
    expect((await made()).sort()).toEqual(['20260131-020005.db', '20260131-040005.db']);
    expect((await stat(join(kept, '20260131-040005.db'))).mode & 0o777).toBe(0o600);
  });

  test('keeps as many as before beside one that is named in the future', async () => {
    await mkdir(kept);
    await writeFile(join(kept, '20990101-000000.db'), '');
    for (const hour of [0, 2, 4]) await runOn('2', { hour });
    expect((await made()).sort()).toEqual(['20260131-020005.db', '20260131-040005.db', '20990101-000000.db']);
  });

  test('is not made where the disk would have less than a GiB left, nor without an answer of etcd', async () => {
    const { status, stderr } = await runOn('2', { free: 1_087_000 });
    expect([status, stderr]).toEqual([1, expect.stringContaining('1087000 KiB are free')]);
    expect(await runOn('2', { free: 1_088_000 })).toMatchObject({ status: 0 });
    await rm(kept, { recursive: true });
    expect(await runOn('4')).toMatchObject({ status: 1 });
    expect(await made()).toEqual([]);
  });
});
