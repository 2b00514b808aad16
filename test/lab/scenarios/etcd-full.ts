import assert from 'node:assert/strict';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { statusLine } from '../../../electron/cli/status-json.ts';
import { inLab, labSpec, onNode } from '../lab.ts';
import { program } from './barque.ts';
import { changedSteps, prepareLab, expectSuccess } from './deploy.ts';
import { findVipHolder } from './endpoints/masters.ts';
import { etcdctl, readEtcdStatus } from './etcd.ts';
import { type Kubectl, kubectlOutside } from './kubectl.ts';
import type { Operator } from './operator.ts';
import type { Scenario, Stage } from './stage.ts';
import { until } from './until.ts';
import { whileWriting } from './while-writing.ts';
import { startWriter, type Writer } from './writer.ts';

const namespace = 'etcd-full';
const mebibyte = 2 ** 20;
const masters = ['m1', 'm2', 'm3'];

/**
 * Writes values of 1 MB until etcd refuses one. Eight keys are overwritten, so most of it is history, and a backup fits the quota after
 * a compaction. The loop has room for a compaction by an API server in between.
 */
const fillScript = `for i in $(seq 300); do head -c 1000000 /dev/zero | tr '\\0' x | ${etcdctl('external', 'put', '/filling/$((i % 8))')} >/dev/null 2>/tmp/filling || ! grep -q 'space exceeded' /tmp/filling || exit 0; done; cat /tmp/filling >&2; exit 1`;

/** etcd is filled to its quota, backed up, defragmented and restored. */
export const etcdFull: Scenario = {
  name: 'etcd-full',
  shows:
    'etcd reaches its quota: status reports NOSPACE, a backup works, and defragmentation clears the alarm; that backup is restored; the quota is raised',
  minutes: 25,
  run: async (stage) => {
    const { lab, step, check, say, signal } = stage;
    const cluster = await prepareLab(stage, { masters: 3, workers: 0 });
    const { operator, nodes, version } = cluster;
    const applyWith = async (quota: string) => {
      await operator.writeSpec({ ...labSpec(nodes, { kubernetes: version }), etcd: { topology: 'external', quota } });
      return expectSuccess(operator.run('apply'));
    };
    const defrag = () => expectSuccess(operator.operate(['etcd', 'defrag']).ended);
    await step('apply: 3 masters, a quota of 64 MiB', () => applyWith('64Mi'));
    const kubectl = await kubectlOutside(stage, operator, version);
    await kubectl(['create', 'namespace', namespace]);

    const writer = startWriter(lab, operator.adminConf, namespace);
    try {
      await step('a client writes', () => waitForWrites(stage, writer));
      await step('etcd is filled until NOSPACE', () => onNode(lab, 'm1', fillScript, { signal }));
      await check('status names the alarm, and shows three members with their quota', async () => {
        const { exit, status } = await readStatus(stage, operator);
        say(
          `        under the alarm: ${status.state.kind}; API servers: ${status.apiServers.map(({ state }) => state).join(', ')}`,
        );
        assert.deepEqual([exit, status.warnings.map(({ code }) => code)], [1, ['etcd.nospace']]);
        assert.deepEqual(
          status.etcd.map((member) => 'version' in member && [member.host, member.alarms, member.quota]),
          masters.map((host) => [host, ['NOSPACE'], 64 * mebibyte]),
        );
      });
      await step('barque backup under the alarm', () => expectSuccess(operator.operate(['backup']).ended));
      await step('delete the filler keys', () =>
        onNode(lab, 'm1', etcdctl('external', 'del', '--prefix', '/filling/'), { signal }),
      );
      const defragmented = await step('barque etcd defrag clears the alarm', defrag);
      say(`        ${defragmented.seconds.toFixed(0)} s`);
      await step('the client writes again', () => waitForWrites(stage, writer));
    } finally {
      await writer.stop();
    }
    await check('no acknowledged write is lost', () => assertNoWriteLost(kubectl, writer));
    await check('status reports no warning', () => assertHealthy(stage, operator, 64));

    const leader = (await readEtcdStatus(lab, 'm1', 'external')).members.find(({ leads }) => leads)?.name;
    const last = [...new Set([leader ?? '', await findVipHolder(stage, cluster)])];
    const secondDefrag = await whileWriting(stage, cluster, 'barque etcd defrag of a healthy cluster', defrag);
    await check('every member was defragmented, the leader and the VIP’s holder last', () => {
      const defragSteps = changedSteps(secondDefrag).filter((id) => id.startsWith('defragment/'));
      assert.deepEqual([defragSteps.length, defragSteps.slice(-last.length)], [3, last.map((name) => `defragment/${name}`)]);
      return Promise.resolve();
    });

    const [backup = ''] = (await readdir(join(operator.workspace, 'backups'))).sort();
    const restored = await step('the backup with the alarm is restored', () =>
      expectSuccess(operator.operate(['restore', backup, '--confirm', 'lab']).ended),
    );
    say(`        ${restored.seconds.toFixed(0)} s`);
    await check('the restored etcd has the filler keys, and no alarm', async () => {
      const keys = await onNode(lab, 'm1', etcdctl('external', 'get', '--prefix', '/filling/', '--keys-only'), { signal });
      assert.equal(keys.split('\n').filter((key) => key !== '').length, 8);
      await kubectl(['-n', namespace, 'create', 'configmap', 'after-restore']);
      await assertHealthy(stage, operator, 64);
    });

    await whileWriting(stage, cluster, 'apply: a quota of 128 MiB', () => applyWith('128Mi'));
    await check('all members run with the new quota', () => assertHealthy(stage, operator, 128));
  },
};

const acknowledged = ({ writes }: Writer): string[] => writes.filter(({ ok }) => ok).map(({ name }) => name);

/** Waits until ten more writes were acknowledged. */
async function waitForWrites({ signal }: Stage, writer: Writer): Promise<void> {
  const wanted = acknowledged(writer).length + 10;
  await until('acknowledged writes', 60, () => Promise.resolve(acknowledged(writer).length >= wanted || undefined), signal);
}

async function assertNoWriteLost(kubectl: Kubectl, writer: Writer): Promise<void> {
  const stored = new Set((await kubectl(['-n', namespace, 'get', 'configmaps', '-o', 'name'])).split('\n'));
  assert.deepEqual(
    acknowledged(writer).filter((name) => !stored.has(`configmap/${name}`)),
    [],
  );
}

/** The output of `barque status --json`, and its exit status. */
async function readStatus(
  { lab, signal }: Stage,
  { workspace, secrets }: Operator,
): Promise<{ exit: number; status: z.infer<typeof statusLine> }> {
  const argv = [process.execPath, program, 'status', '-w', workspace, '--secrets', secrets, '--yes', '--json'];
  const lines = (await inLab(lab, ['sh', '-c', '"$@"; echo $?', 'sh', ...argv], { signal })).trim().split('\n');
  const line = lines.find((one) => one.startsWith('{"type":"status"'));
  assert.ok(line !== undefined, lines.join('\n'));
  return { exit: z.coerce.number().parse(lines.at(-1)), status: statusLine.parse(JSON.parse(line)) };
}

/** @param quota in MiB */
async function assertHealthy(stage: Stage, operator: Operator, quota: number): Promise<void> {
  const { exit, status } = await readStatus(stage, operator);
  assert.deepEqual([exit, status.warnings], [0, []], JSON.stringify(status));
  assert.deepEqual(
    status.etcd.map((member) => 'version' in member && member.quota),
    masters.map(() => quota * mebibyte),
  );
}
