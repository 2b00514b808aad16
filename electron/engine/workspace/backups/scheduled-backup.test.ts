import { spawnSync } from 'node:child_process';
import { mkdir, mkdtemp, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { layout } from '../../../../shared/model/layout.ts';
import { etcdctlAccess } from '../../../../shared/cluster/health/etcd.ts';
import { backupScript } from '../../../../shared/templates/scheduled-backup.ts';

let dir: string;
let backupDir: string;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-scheduled-'));
  backupDir = join(dir, 'backups');
});
afterEach(() => rm(dir, { recursive: true }));

interface Member {
  readonly id: string;
  readonly learner?: boolean;
}
const memberStatus = ({ id, learner = false }: Member, leader: string, size = 20_000_000) =>
  [`"ClusterID" : 7`, `"MemberID" : ${id}`, `"Revision" : 9`, `"Version" : "3.6.5"`, `"DBSize" : ${size}`, `"DBSizeInUse" : 1`]
    .concat([`"Leader" : ${leader}`, `"IsLearner" : ${learner}`, `"RaftIndex" : 3`, `"Endpoint" : "https://10.0.0.11:2379"`, ''])
    .join('\n');

const installStub = (name: string, script: string) => writeFile(join(dir, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });

/** Runs the script on the master whose etcd member is `memberId`; the time is in hours since the epoch. */
async function runOn(
  memberId: string,
  { members = [{ id: '1' }, { id: '2' }, { id: '30' }], leader = '1', hour = 0, free = 9_000_000, size = 20_000_000 } = {},
) {
  const cluster = members.map((one) => memberStatus(one, leader, size)).join('\n');
  const ownStatus = members
    .filter(({ id }) => id === memberId)
    .map((one) => memberStatus(one, leader, size))
    .join('\n');
  await installStub(
    'etcdctl',
    `case "$*" in
*--cluster*) cat <<'X'
${cluster}
X
;;
*"endpoint status"*) cat <<'X'
${ownStatus}
X
;;
*"snapshot save "*) for path; do :; done; echo data >"$path" ;;
*) exit 9 ;;
esac`,
  );
  await installStub(
    'date',
    `case $1 in +%s) echo ${hour * 3600 + 5} ;; *) echo 20260131-${String(hour).padStart(2, '0')}0005 ;; esac`,
  );
  await installStub('df', `echo head; echo "/dev/sda1 99999999 1 ${free} 1% /"`);
  const pki = { ca: '/ca', certificate: '/crt', key: '/key' };
  const text = backupScript({ interval: '1h', retention: 2 }, [layout.etcdctl, ...etcdctlAccess(pki)])
    .replaceAll(layout.backups, backupDir)
    .replaceAll(layout.bin, dir);
  await writeFile(join(dir, 'script'), text);
  return spawnSync('/bin/sh', [join(dir, 'script')], { env: { PATH: `${dir}:/usr/bin:/bin` }, encoding: 'utf8' });
}
const listSnapshots = () => readdir(backupDir).catch(() => []);

describe('the scheduled etcd snapshot', () => {
  test('is taken by one master at a time, rotating among the followers', async () => {
    const takenBy = [];
    for (const hour of [0, 1, 2, 3])
      for (const memberId of ['1', '2', '30']) {
        expect(await runOn(memberId, { hour })).toMatchObject({ status: 0, stderr: '' });
        if ((await listSnapshots()).length > 0) takenBy.push(memberId);
        await rm(backupDir, { recursive: true, force: true });
      }
    expect(takenBy).toEqual(['2', '30', '2', '30']);
  });

  test('is taken by the leader if it is the only voting member', async () => {
    await runOn('1', { members: [{ id: '1' }, { id: '2', learner: true }] as never });
    expect(await listSnapshots()).toEqual(['20260131-000005.db']);
  });

  test('can be read by root only, and replaces the oldest snapshot', async () => {
    await mkdir(backupDir);
    await writeFile(join(backupDir, '20260131-000005.db.part'), '');
    for (const hour of [0, 2, 4]) await runOn('2', { hour });
    expect((await listSnapshots()).sort()).toEqual(['20260131-020005.db', '20260131-040005.db']);
    expect((await stat(join(backupDir, '20260131-040005.db'))).mode & 0o777).toBe(0o600);
  });

  test('does not count a snapshot with a future timestamp towards the retention', async () => {
    await mkdir(backupDir);
    await writeFile(join(backupDir, '20990101-000000.db'), '');
    for (const hour of [0, 2, 4]) await runOn('2', { hour });
    expect((await listSnapshots()).sort()).toEqual(['20260131-020005.db', '20260131-040005.db', '20990101-000000.db']);
  });

  test('is not taken if it would leave less than 1 GiB free, or if etcd does not answer', async () => {
    const { status, stderr } = await runOn('2', { free: 1_087_000 });
    expect([status, stderr]).toEqual([1, expect.stringContaining('1087000 KiB are free')]);
    expect(await runOn('2', { free: 1_088_000 })).toMatchObject({ status: 0 });
    await rm(backupDir, { recursive: true });
    expect(await runOn('4')).toMatchObject({ status: 1 });
    expect(await listSnapshots()).toEqual([]);
  });
});
