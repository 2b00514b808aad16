import { describe, expect, test } from 'vitest';
import { buildTestSpec, type FixtureOptions } from '../../../test/fixtures/site.ts';
import { clusterSpec } from '../../spec/cluster-spec.ts';
import { resolveNode, withHostname } from '../../spec/resolve.ts';
import { kubeadmLayout, cfsslLayout } from './layouts.ts';
import { type LeafCluster, leafGroups, listPreinstalledLeaves, listLeafCertificates } from './leaves.ts';

function clusterOf(options: FixtureOptions = {}, change: object = {}): LeafCluster {
  const spec = clusterSpec.parse({ ...buildTestSpec(options), ...change });
  return { spec, nodes: spec.nodes.map((node) => withHostname(resolveNode(spec, node), `host-${node.name}`)) };
}
const leafAt = (cluster: LeafCluster, host: string, path: string) =>
  listLeafCertificates(cluster).find(
    ({ on }) => on?.host === host && (on.storage.as === 'pair' ? on.storage.certificate : on.storage.path) === path,
  );

describe('the leaf certificates of a cluster', () => {
  test('cover every group, each at a distinct location', () => {
    for (const topology of ['external', 'stacked'] as const) {
      const leaves = listLeafCertificates(clusterOf({ topology }, { registry: { kind: 'cluster' } }));
      expect(new Set(leaves.map((leaf) => leaf.group))).toEqual(new Set(leafGroups));
      const places = leaves.map(({ on }) => JSON.stringify(on));
      expect(new Set(places).size).toBe(places.length);
    }
  });

  test('include a registry certificate for the master and the endpoint, installed with kubeadm’s certificates', () => {
    const cluster = clusterOf({}, { registry: { kind: 'cluster' } });
    const [leaf] = listPreinstalledLeaves(cluster).filter(({ group, on }) => group === 'registry' && on.host === 'm2');
    expect(leaf?.identity).toEqual({
      commonName: 'registry',
      organizations: [],
      sans: { dns: ['host-m2', 'localhost'], ip: ['10.0.0.12', '10.0.0.5', '127.0.0.1'] },
      purposes: ['server'],
    });
    expect(listPreinstalledLeaves(clusterOf()).some(({ group }) => group === 'registry')).toBe(false);
  });

  test('have the paths that kubeadm and etcd use on a master', () => {
    const paths = (topology: 'external' | 'stacked') =>
      listLeafCertificates(clusterOf({ topology }))
        .flatMap(({ on }) => (on?.host === 'm2' ? [on.storage.as === 'pair' ? on.storage.certificate : on.storage.path] : []))
        .sort();
    const both = [
      '/etc/kubernetes/admin.conf',
      '/etc/kubernetes/controller-manager.conf',
      ...['apiserver-kubelet-client.crt', 'apiserver.crt', 'front-proxy-client.crt'].map((name) => `/etc/kubernetes/pki/${name}`),
      '/etc/kubernetes/scheduler.conf',
      '/var/lib/kubelet/pki/kubelet-client-current.pem',
      '/var/lib/kubelet/pki/kubelet.crt',
    ];
    const external = ['client', 'peer', 'server'].map((name) => `/etc/etcd/pki/${name}.crt`);
    const stacked = ['apiserver-etcd-client', 'etcd/healthcheck-client', 'etcd/peer', 'etcd/server'];
    expect(paths('external')).toEqual([...external, ...both].sort());
    expect(paths('stacked')).toEqual([...both, ...stacked.map((name) => `/etc/kubernetes/pki/${name}.crt`)].sort());
  });

  test('give the API server SANs for the masters, the kubernetes Service, the endpoint and the extra names', () => {
    const merge = { kubeadm: { cluster: { apiServer: { certSANs: ['lb.example', '192.0.2.7', 7] } } } };
    const cluster = clusterOf({}, { apiServer: { extraSans: ['api.example'] }, merge });
    const { dns, ip } = leafAt(cluster, 'm2', '/etc/kubernetes/pki/apiserver.crt')?.identity.sans ?? { dns: [], ip: [] };
    expect(dns).toEqual(
      ['api.example', 'lb.example', 'kubernetes', 'kubernetes.default', 'kubernetes.default.svc']
        .concat('kubernetes.default.svc.cluster.local', 'host-m1', 'host-m2', 'host-m3')
        .sort(),
    );
    expect(ip).toEqual(['10.0.0.5', '10.0.0.11', '10.0.0.12', '10.0.0.13', '10.96.0.1', '127.0.0.1', '192.0.2.7'].sort());
  });

  test('treat a numeric host name as a DNS name, not an IP address', () => {
    const cluster = clusterOf();
    const nodes = cluster.nodes.map((node) => ({ ...node, hostname: node.name === 'm1' ? '101' : node.hostname }));
    for (const path of ['/etc/kubernetes/pki/apiserver.crt', '/etc/etcd/pki/server.crt']) {
      const { sans } = leafAt({ ...cluster, nodes }, 'm1', path)?.identity ?? expect.unreachable(path);
      expect([sans.dns.includes('101'), sans.ip.includes('101')]).toEqual([true, false]);
    }
  });

  test('contain the group system:masters only for kubeadm before 1.29', () => {
    const groups = (version: string) =>
      new Set(listLeafCertificates(clusterOf({}, { kubernetes: { version } })).flatMap((leaf) => leaf.identity.organizations));
    expect(groups('1.34.4')).not.toContain('system:masters');
    expect(groups('1.28.9')).toContain('system:masters');
  });

  test('limit a kubelet’s serving certificate to server authentication', () => {
    expect(leafAt(clusterOf(), 'w1', '/var/lib/kubelet/pki/kubelet.crt')?.identity.purposes).toEqual(['server']);
  });
});

describe('exporting certificates', () => {
  test('uses kubeadm’s file names in the kubeadm layout, even for an external etcd', () => {
    const files = kubeadmLayout(clusterOf())
      .filter((file) => file.host === 'm1')
      .map((file) => file.path);
    for (const name of ['ca.crt', 'ca.key', 'sa.pub', 'front-proxy-ca.key', 'etcd/ca.crt', 'etcd/server.crt', 'etcd/peer.key'])
      expect(files).toContain(`/etc/kubernetes/pki/${name}`);
    expect(files).toContain('/etc/kubernetes/pki/apiserver-etcd-client.crt');
    expect(files.filter((path) => path.startsWith('/etc/etcd'))).toEqual([]);
    expect(new Set(files).size).toBe(files.length);
  });

  test('uses cfssl’s .pem file names for etcd in the `classic` layout', () => {
    const names = ['ca', 'client', 'server', 'peer'].flatMap((name) => [`${name}-key.pem`, `${name}.pem`]).sort();
    const files = cfsslLayout(clusterOf())
      .filter((file) => file.host === 'm3')
      .map((file) => file.path);
    expect(files.sort()).toEqual(names.map((name) => `/etc/kubernetes/pki/etcd/${name}`));
    expect(cfsslLayout(clusterOf({ topology: 'stacked' }))).toEqual([]);
  });
});
