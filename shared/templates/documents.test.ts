import { formatContent } from '../model/content.ts';
import { load } from 'js-yaml';
import { describe, expect, test } from 'vitest';
import { crictlConfig } from './crictl.ts';
import { etcdEnvironment, etcdUnit } from './etcd.ts';
import { hostLines } from './hosts.ts';
import { kubeletDropIn, kubeletUnit } from './kubelet.ts';
import { modulesFile } from './modules.ts';
import { sampleCluster } from './sample.fixture.ts';
import { sysctlFile } from './sysctl.ts';

const golden = (name: string) => `golden/${name}.golden`;
const cluster = sampleCluster();

describe('kubelet', () => {
  test("renders the unit and kubeadm's drop-in", async () => {
    await expect(kubeletUnit(cluster.spec, cluster.first)).toMatchFileSnapshot(golden('kubelet.service'));
    await expect(kubeletDropIn(cluster.spec)).toMatchFileSnapshot(golden('10-kubeadm.conf'));
  });
});

describe('etcd', () => {
  test('renders the environment file and the unit', async () => {
    await expect(etcdEnvironment(cluster, cluster.first, '3.6.5')).toMatchFileSnapshot(golden('etcd.env'));
    await expect(etcdUnit(cluster, cluster.first)).toMatchFileSnapshot(golden('etcd.service'));
  });
  test("a member that waits for quorum does not block the host's boot", () => {
    // with Type=notify, the start job would stay pending until etcd is ready, and systemd would not finish booting
    expect(etcdUnit(cluster, cluster.first)).toContain('\nType=simple\n');
  });
  test('`files: classic` uses PEM files in /etc/kubernetes/pki/etcd, and /etc/etcd.env with PEER_NAME and PRIVATE_IP', async () => {
    const classic = sampleCluster({ etcd: { files: 'classic' } });
    await expect(etcdEnvironment(classic, classic.first, '3.6.5')).toMatchFileSnapshot(golden('etcd-classic.env'));
    expect(etcdUnit(classic, classic.first)).toContain('\nEnvironmentFile=/etc/etcd.env\n');
  });
  test('every member gets the same initial cluster', () => {
    const common = (member: (typeof cluster.masters)[number]) =>
      formatContent(etcdEnvironment(cluster, member, '3.6.5'))
        .split('\n')
        .filter((line) => line.startsWith('ETCD_INITIAL_CLUSTER'));
    expect(new Set(cluster.masters.map((m) => common(m).join('\n'))).size).toBe(1);
    expect(common(cluster.first)[0]).toBe(
      'ETCD_INITIAL_CLUSTER=m1.site=https://10.0.0.11:2380,m2.site=https://10.0.0.12:2380,m3.site=https://10.0.0.13:2380',
    );
  });
  test('etcd before 3.6 has the corruption check under its old name', () => {
    expect(etcdEnvironment(cluster, cluster.first, 'v3.5.21')).toContain('ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK=true\n');
    expect(etcdEnvironment(cluster, cluster.first, 'v3.5.21')).not.toContain('ETCD_FEATURE_GATES');
  });
  test.each([
    ['3.5.21', undefined],
    ['v3.6.5', '100'],
    ['3.6.16', '100'],
    ['3.7.0', undefined],
  ])('only etcd 3.6, which can lose a voter in a long replay, takes frequent snapshots: %s', (version, count) => {
    for (const joins of [false, true])
      expect(
        /^ETCD_SNAPSHOT_COUNT=(.*)$/m.exec(formatContent(etcdEnvironment(cluster, cluster.first, version, joins)))?.[1],
      ).toBe(count);
  });
});

describe('the host', () => {
  test('crictl uses the socket of the container runtime', () => {
    const socket = 'unix:///run/barque/containerd/containerd.sock';
    expect(load(crictlConfig('/run/barque/containerd/containerd.sock'))).toEqual({
      'runtime-endpoint': socket,
      'image-endpoint': socket,
      timeout: 10,
    });
  });
  test('renders sysctls and modules, and never lowers a limit', () => {
    const network = 'net.ipv4.ip_forward = 1\nnet.bridge.bridge-nf-call-iptables = 1\nnet.bridge.bridge-nf-call-ip6tables = 1\n';
    expect(sysctlFile({}).content).toBe(network);
    const limits = { inotifyInstances: 128, inotifyWatches: 1_000_000, files: Number.MAX_SAFE_INTEGER };
    const raised = `${network}fs.inotify.max_user_instances = 8192\n`;
    expect(sysctlFile({ limits }).content).toBe(raised);
    // once raised, the file stays the same; a limit that an administrator raised further is left out
    expect(sysctlFile({ limits: { ...limits, inotifyInstances: 8192 } }).content).toBe(raised);
    expect(sysctlFile({ limits: { ...limits, inotifyInstances: 8193 } }).content).toBe(network);
    expect(modulesFile.content).toBe('overlay\nbr_netfilter\nnf_conntrack\n');
  });
  test('/etc/hosts has every node by its node address, and the endpoint if it has a name', () => {
    const lines = ['127.0.0.1 localhost', '10.0.0.11 m1.site', '10.0.0.12 m2.site', '10.0.0.13 m3.site', '10.0.0.21 w1.site'];
    expect(hostLines(cluster.spec, cluster.nodes)).toEqual(lines);
    const named = sampleCluster({ endpoint: { name: 'api.site' } });
    expect(hostLines(named.spec, named.nodes)).toEqual([...lines, '10.0.0.5 api.site']);
  });
});
