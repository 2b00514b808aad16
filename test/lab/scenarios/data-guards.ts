import assert from 'node:assert/strict';
import { cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { listBackups } from '../../../electron/engine/workspace/backups/backups.ts';
import { explain } from '../../../shared/problems/problem.ts';
import { inLab, labSpec, off, onNode } from '../lab.ts';
import { type BarqueResult, describeExit, program, startBarque } from './barque.ts';
import { prepareLab, expectSuccess } from './deploy.ts';
import { etcdctl, readEtcdStatus } from './etcd.ts';
import { changesBetween, readFullFootprints } from './footprint.ts';
import { getObjects, isReady, kubectlOutside } from './kubectl.ts';
import type { Scenario } from './stage.ts';
import { until } from './until.ts';

const masters = ['m1', 'm2', 'm3'];

/** Creates files with their directories. */
const createFilesCommand = (...paths: string[]): string =>
  paths.map((path) => `mkdir -p ${join(path, '..')} && echo theirs >${path}`).join(' && ');

async function assertRefused(running: Promise<BarqueResult>, ...codes: string[]): Promise<BarqueResult> {
  const ended = await running;
  assert.deepEqual([ended.status, ended.problems.map(({ code }) => code)], [2, codes], describeExit(ended));
  return ended;
}

/** Tests the guards against data loss by an operator's mistake or by a second operator. */
export const dataGuards: Scenario = {
  name: 'data-guards',
  shows:
    "another cluster's host and foreign files are not deleted; a stale copy of the workspace is refused; a restore is refused while unreachable masters still run",
  minutes: 40,
  run: async (stage) => {
    const { lab, step, check, say, signal } = stage;
    const on = (node: string, command: string) => onNode(lab, node, command, { signal });
    const cluster = await prepareLab(stage, { workers: 2 });
    const { operator: original, version } = cluster;
    const spec = labSpec(cluster.nodes.filter(({ name }) => name !== 'w2'));
    await on(
      'w1',
      createFilesCommand('/var/lib/etcd/default/member/wal', '/etc/etcd/pki/ca.crt', '/var/lib/kubelet/plugins/theirs'),
    );
    await on(
      'm1',
      createFilesCommand('/var/lib/etcd/default/member/wal', '/etc/kubernetes/pki/site.key', '/opt/barque/site.barque'),
    );
    const [workerBefore, mastersBefore] = [
      await readFullFootprints(stage, ['w1']),
      await readFullFootprints(stage, ['m1', 'm2']),
    ];
    await original.writeSpec(spec);
    await step('apply: three masters and a worker', () => expectSuccess(original.run('apply')));
    const kubectl = await kubectlOutside(stage, original, version);

    await check(
      "another cluster's master is in the spec: apply and reset leave it alone, and no remedy advises a reset",
      async () => {
        await on('w2', createFilesCommand('/etc/kubernetes/pki/ca.key', '/var/lib/etcd/member/wal'));
        const before = await readFullFootprints(stage, ['w2']);
        await original.writeSpec(labSpec(cluster.nodes));
        const { problems } = await assertRefused(original.run('apply'), 'check.leftovers');
        assert.doesNotMatch(JSON.stringify(problems.map((one) => explain(one, 'en'))), /reset/);
        await assertRefused(original.operate(['reset', '--node', 'w2', '-f', original.specFile]).ended, 'reset.not-ours');
        assert.deepEqual(changesBetween(before, await readFullFootprints(stage, ['w2'])), []);
        assert.equal(await on('w2', 'cat /var/lib/etcd/member/wal'), 'theirs\n');
      },
    );

    const copy = original.with({ workspace: join(original.directory, 'copy.barque') });
    await cp(original.workspace, copy.workspace, { recursive: true });
    const withPorts = { ...spec, network: { ...spec.network, nodePorts: '20000-22767' } };
    await kubectl(['create', 'secret', 'generic', 'db', '--from-literal=password=plain']);
    await original.writeSpec({ ...spec, hardening: 'strict' });
    await step('one copy of the workspace applies strict hardening', () => expectSuccess(original.run('apply')));
    await copy.writeSpec(withPorts);
    await step('the other copy is refused as stale', () => assertRefused(copy.run('apply'), 'workspace.stale'));
    await step('barque workspace sync', async () => {
      await inLab(lab, [process.execPath, program, 'workspace', 'sync', '-w', copy.workspace, '--secrets', copy.secrets], {
        signal,
      });
      assert.match(await readFile(join(copy.workspace, 'cluster.yaml'), 'utf8'), /^hardening: strict$/m);
    });
    await step('the synced copy applies its node port range', () => expectSuccess(copy.run('apply')));
    await check('every API server has both settings, and reads the encrypted Secret', async () => {
      for (const master of masters) {
        const flags = await on(master, 'pgrep -a kube-apiserver');
        assert.match(flags, /(?=.*--encryption-provider-config=)(?=.*--service-node-port-range=20000-22767)/s);
        const read = 'kubectl --cache-dir /tmp/kubectl --kubeconfig /etc/kubernetes/admin.conf --server https://127.0.0.1:6443';
        assert.equal(await on(master, `${read} get secret db -o 'jsonpath={.data.password}' | base64 -d`), 'plain');
      }
      assert.match(
        await on('m1', `${etcdctl('external', 'get', '/registry/secrets/default/db')} | grep -ao 'k8s:enc:[a-z]*'`),
        /secretbox/,
      );
    });
    await check('now the first copy is refused', async () => {
      await assertRefused(original.operate(['node', 'remove', 'w1']).ended, 'workspace.stale');
    });

    const removed = await step('barque node remove w1', () => expectSuccess(copy.operate(['node', 'remove', 'w1']).ended));
    await check(
      'the removal listed the deleted paths, and restored the host without touching its foreign etcd data',
      async () => {
        const listed = JSON.stringify(removed.warnings.find(({ problem }) => problem.code === 'clean.deletes'));
        assert.ok(listed.includes('kubelet.conf') && !listed.includes('/var/lib/etcd'), listed);
        assert.deepEqual(changesBetween(workerBefore, await readFullFootprints(stage, ['w1'])), []);
      },
    );
    const [backup] = await listBackups({ dir: copy.workspace });
    await check('the backup before the removal was verified, and records the encryption key', () => {
      assert.deepEqual([backup?.tested, backup?.encryption?.keys], [true, ['secretbox:v1:barque-1']]);
      return Promise.resolve();
    });

    const restore = ['restore', backup?.name ?? '', '--confirm', 'lab'];
    await check('a restore is refused while SSH to two healthy masters fails, and etcd is unchanged', async () => {
      const before = await readEtcdStatus(lab, 'm1', 'external');
      const nodes = spec.nodes.map((node) => (['m2', 'm3'].includes(node.name) ? { ...node, port: 2222 } : node));
      await copy.writeSpec({ ...withPorts, hardening: 'strict', nodes });
      const withoutSsh = () =>
        assertRefused(copy.operate([...restore, '-f', copy.specFile]).ended, 'restore.still-running', 'restore.still-running');
      try {
        await withoutSsh();
        assert.equal((await readEtcdStatus(lab, 'm1', 'external')).cluster, before.cluster);
        // now neither m1's etcd member nor its API server can report on the other masters
        await on('m1', 'systemctl stop barque-etcd');
        await withoutSsh();
      } finally {
        await on('m1', 'systemctl start barque-etcd');
      }
    });
    await check('a master that is off does not block a restore', async () => {
      await off(lab, 'm3');
      const isDown = async () =>
        (await getObjects(kubectl, 'nodes')).some((node) => node.metadata.name === 'm3' && !isReady(node));
      await until('m3 not Ready', 240, async () => (await isDown()) || undefined, signal);
      const declined = await assertRefused(
        startBarque(lab, [...restore, '-w', copy.workspace, '--secrets', copy.secrets], { signal }).ended,
      );
      assert.ok(declined.warnings.some(({ problem }) => problem.code === 'restore.left-out'));
    });

    const reset = await step('barque reset --all', () =>
      expectSuccess(copy.operate(['reset', '--all', '--confirm', 'lab']).ended),
    );
    say(`        removal ${removed.seconds.toFixed(0)} s, reset ${reset.seconds.toFixed(0)} s`);
    await check('the masters are back in their initial state, with their foreign files', async () => {
      assert.deepEqual(changesBetween(mastersBefore, await readFullFootprints(stage, ['m1', 'm2'])), []);
    });
  },
};
