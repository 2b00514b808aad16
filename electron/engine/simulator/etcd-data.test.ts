import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { startCommand, waitForCommand } from '../node/command-verbs.ts';
import { openNode } from '../node/node.ts';
import { kubectl, createSentinel, readClusterView } from './cluster-view.fixture.ts';
import type { Practice } from './practice.fixture.ts';
import { savedCluster } from './saved-cluster.fixture.ts';

const { signal } = new AbortController();
const masters = ['master-1', 'master-2', 'master-3'];
const etcdEnvironment = '/etc/etcd/etcd.env';

let practice: Practice;
const onHost = (host: string) => practice.hosts.onHost(host);
/** The state that a master reports once its API server answers. */
async function waitForView(host: string) {
  const responds = async () => (await readClusterView(practice, host)) !== undefined;
  await expect.poll(responds, { interval: 5, timeout: 20_000 }).toBe(true);
  return (await readClusterView(practice, host)) ?? expect.unreachable();
}
const etcdctl = (host: string, ...words: string[]) => {
  const pki = ['--cacert=/etc/etcd/pki/ca.crt', '--cert=/etc/etcd/pki/client.crt', '--key=/etc/etcd/pki/client.key'];
  return practice.run(host, `${layout.bin}/etcdctl`, '--endpoints=https://127.0.0.1:2379', ...pki, ...words);
};
const deployCluster = async (topology: 'external' | 'stacked') => {
  ({ practice } = await savedCluster(3, 1, { topology }));
  await createSentinel(practice, 'master-1');
};
afterEach(async () => {
  vi.useRealTimers();
  await practice.close();
});

describe('a simulated cluster with an external etcd', () => {
  beforeEach(() => deployCluster('external'));

  it('reports the same uid, namespaces and nodes on every master', async () => {
    const [one, two] = [await waitForView('master-1'), await waitForView('master-2')];
    expect(two).toEqual(one);
    expect(one.uid).toMatch(/^[0-9a-f-]{36}$/);
    expect(one.namespaces).toEqual(expect.arrayContaining(['kube-system', 'default', 'sentinel']));
    expect(one.nodes.map(({ name, ready, address }) => [name, ready, address])).toEqual(
      practice.hosts.all.map(({ name, nodeAddress }) => [name, 'True', nodeAddress]),
    );
    const [master, , , worker] = one.nodes;
    expect(JSON.parse(master?.labels ?? '')).toHaveProperty(['node-role.kubernetes.io/control-plane']);
    expect(JSON.parse(master?.taints ?? '')).toEqual([{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }]);
    expect(worker).toMatchObject({ taints: '', version: master?.version });
    expect(new Set(one.nodes.map(({ uid }) => uid)).size).toBe(4);
  });

  it('is empty after all members restart with a new data directory, and has its data again with the old directory', async () => {
    const before = await waitForView('master-1');
    const moveTo = async (from: string, to: string) => {
      for (const host of masters) onHost(host).stopUnit(layout.etcdUnit);
      for (const host of masters) {
        const text = onHost(host).readFile(etcdEnvironment) ?? '';
        onHost(host).writeFile(etcdEnvironment, text.replace(`ETCD_DATA_DIR=${from}\n`, `ETCD_DATA_DIR=${to}\n`));
        await onHost(host).startUnit(layout.etcdUnit);
      }
    };
    await moveTo('/var/lib/etcd', '/data/etcd');
    const after = await waitForView('master-1');
    expect(after.uid).not.toBe(before.uid);
    expect(after.namespaces).not.toContain('sentinel');
    expect(after.nodes).toEqual([]);
    await moveTo('/data/etcd', '/var/lib/etcd');
    expect(await waitForView('master-1')).toEqual(before);
  });

  it('keeps its data when all members restart with a reordered initial cluster', async () => {
    const before = await waitForView('master-1');
    for (const host of masters) {
      const text = onHost(host).readFile(etcdEnvironment) ?? '';
      const reverse = (list: string) => list.split(',').reverse().join(',');
      onHost(host).writeFile(etcdEnvironment, text.replace(/(?<=^ETCD_INITIAL_CLUSTER=).*$/m, reverse));
      onHost(host).stopUnit(layout.etcdUnit);
    }
    for (const host of masters) await onHost(host).startUnit(layout.etcdUnit);
    expect(await waitForView('master-2')).toEqual(before);
  });

  it('keeps its data when the first master’s data directory is erased, and that member does not start', async () => {
    const before = await waitForView('master-2');
    onHost('master-1').emptyDirectory('/var/lib/etcd');
    await onHost('master-1').startUnit(layout.etcdUnit);
    expect(await readClusterView(practice, 'master-1')).toBeUndefined();
    expect((await practice.run('master-1', 'systemctl', 'is-active', layout.etcdUnit)).output).toBe('inactive\n');
    expect((await waitForView('master-2')).uid).toBe(before.uid);
    expect((await etcdctl('master-2', 'endpoint', 'health', '--cluster', '-w', 'json')).output).toContain('"health":false');
  });

  it('is unavailable without quorum, and unchanged when quorum returns', async () => {
    const before = await waitForView('master-3');
    for (const host of ['master-1', 'master-2']) onHost(host).cutPower();
    expect((await kubectl(practice, 'master-3', 'get', 'nodes')).errors).toContain('was refused');
    expect((await etcdctl('master-3', 'member', 'list', '-w', 'json')).status).toBe(1);
    await onHost('master-1').start();
    const after = await waitForView('master-3');
    expect([after.uid, after.namespaces]).toEqual([before.uid, before.namespaces]);
    expect(after.nodes.map(({ name, ready }) => [name, ready])).toContainEqual(['master-2', 'Unknown']);
  });

  it('recovers from a power cut of all hosts when the workers boot first', async () => {
    const before = await waitForView('master-1');
    const all = practice.hosts.all.map(({ name }) => name);
    for (const host of all) onHost(host).cutPower();
    const lost = await practice.deploy().catch((error: unknown) => (error instanceof ProblemError ? error.problems : error));
    expect(lost).toEqual(
      expect.arrayContaining(all.map((host) => expect.objectContaining({ code: 'ssh.unreachable', host }) as unknown)),
    );
    for (const host of all.toReversed()) await onHost(host).start();
    expect(await waitForView('master-1')).toEqual(before);
    const again = await practice.deploy();
    expect([again.result.problems, again.changes]).toEqual([[], 0]);
  });

  it('splits into two etcd clusters when a member has the data of another one', async () => {
    const before = await waitForView('master-1');
    onHost('master-3').replaceEtcd();
    const other = await waitForView('master-3');
    expect(other.uid).not.toBe(before.uid);
    expect((await waitForView('master-1')).uid).toBe(before.uid);
    expect((await etcdctl('master-3', 'endpoint', 'health', '--cluster', '-w', 'json')).output).not.toContain('10.90.0.11');
  });

  it('rejects the expired certificates of one host while the other masters keep working', async () => {
    onHost('master-1').expireCertificates();
    expect((await kubectl(practice, 'master-1', 'get', 'nodes')).errors).toContain(
      'x509: certificate has expired or is not yet valid: current time ',
    );
    const elsewhere = ['--server', 'https://10.90.0.12:6443'];
    expect((await kubectl(practice, 'master-1', ...elsewhere, 'get', 'nodes')).errors).toBe(
      'error: You must be logged in to the server (Unauthorized)\n',
    );
    expect((await waitForView('master-2')).namespaces).toContain('sentinel');
  });

  it('rejects all certificates after more than a year', async () => {
    vi.useFakeTimers({ toFake: ['Date'] });
    vi.setSystemTime(Date.now() + 400 * 86_400_000);
    for (const host of masters)
      expect((await kubectl(practice, host, 'get', 'nodes')).errors).toContain('certificate has expired');
    const member = await etcdctl('master-1', 'endpoint', 'health', '-w', 'json');
    expect([member.status, member.errors.split('\n').at(-2)]).toEqual([1, 'Error: context deadline exceeded']);
    expect(member.errors).toContain('certificate has expired');
  });
});

describe('a simulated cluster with a stacked etcd', () => {
  beforeEach(() => deployCluster('stacked'));

  it('has the members that kubeadm added, also after a power cut', async () => {
    const before = await waitForView('master-2');
    for (const host of masters) onHost(host).cutPower();
    for (const host of masters) await onHost(host).start();
    expect(await waitForView('master-2')).toEqual(before);
    const pki = `${layout.kubernetesPki}/etcd`;
    const files = [`--cacert=${pki}/ca.crt`, `--cert=${pki}/server.crt`, `--key=${pki}/server.key`];
    const { output } = await practice.run('master-2', `${layout.bin}/etcdctl`, ...files, 'member', 'list');
    expect(output.split('\n').map((line) => line.split(', ').slice(1, 3))).toEqual([
      ...masters.map((name) => ['started', name]),
      [],
    ]);
  });

  it('splits into two etcd clusters when kubeadm init runs on a first master whose disk was erased', async () => {
    const before = await waitForView('master-2');
    const first = onHost('master-1');
    first.stopUnit(layout.kubeletUnit);
    for (const path of [layout.staticPods, '/var/lib/etcd']) first.emptyDirectory(path);
    const node = openNode(practice.hosts.transport('master-1'));
    const argv = [`${layout.bin}/kubeadm`, 'init', '--config', layout.kubeadmConfig, '--ignore-preflight-errors=all'];
    await node.request([startCommand('kubeadm', 'test', argv)], signal);
    const commandState = async () => (await node.request([waitForCommand('kubeadm', 0, 1)], signal))[0];
    await expect.poll(commandState, { timeout: 20_000 }).toMatchObject({ state: 'finished', status: 0 });
    node.close();
    expect((await waitForView('master-1')).uid).not.toBe(before.uid);
    expect((await waitForView('master-1')).namespaces).not.toContain('sentinel');
    expect(await waitForView('master-2')).toMatchObject({ uid: before.uid, namespaces: before.namespaces });
  });
});
