import { expect, test } from 'vitest';
import { clusterSpec, type ClusterSpec } from './cluster-spec.ts';
import { apiPort, masters, resolveNode, resolveStorage, withHostname } from './resolve.ts';

const spec = (overrides: object = {}, node: object = {}): ClusterSpec =>
  clusterSpec.parse({
    apiVersion: 'barque/v1',
    kind: 'Cluster',
    kubernetes: { version: '1.34.4' },
    endpoint: { kind: 'keepalived', address: '10.0.0.5', port: 8443 },
    access: { user: 'ops', auth: { kind: 'agent' } },
    nodes: [
      { name: 'm1', address: '10.0.0.11', roles: ['master', 'worker'], ...node },
      { name: 'w1', address: '10.0.0.21', roles: ['worker'] },
    ],
    ...overrides,
  });
const firstMaster = (cluster: ClusterSpec) => masters(cluster)[0] ?? expect.unreachable();

test('uses the default data directories of Kubernetes and etcd, and a separate one for containerd', () => {
  expect(firstMaster(spec()).storage).toEqual({
    etcd: '/var/lib/etcd',
    containerd: '/var/lib/barque/containerd',
    kubelet: '/var/lib/kubelet',
    logs: '/var/log/pods',
  });
});

test('puts all data below `storage.root`', () => {
  expect(firstMaster(spec({ storage: { root: '/data' } })).storage).toEqual({
    etcd: '/data/etcd',
    containerd: '/data/containerd',
    kubelet: '/data/kubelet',
    logs: '/data/log/pods',
  });
});

test('an explicit path takes precedence over `storage.root`, and a node setting over the cluster setting', () => {
  const cluster = spec(
    { storage: { root: '/data', etcd: '/fast/etcd', logs: '/logs' } },
    { storage: { root: '/big', kubelet: '/k' } },
  );
  expect(firstMaster(cluster).storage).toEqual({
    etcd: '/big/etcd',
    containerd: '/big/containerd',
    kubelet: '/k',
    logs: '/big/log/pods',
  });
  expect(resolveStorage(cluster)).toMatchObject({ etcd: '/fast/etcd', containerd: '/data/containerd', logs: '/logs' });
});

test("a node without its own login or node address uses the cluster's login and its SSH address", () => {
  const nodeLogin = { user: 'root', auth: { kind: 'agent' }, become: { kind: 'none' } };
  const cluster = spec({}, { nodeAddress: '172.16.0.1', access: nodeLogin });
  expect(firstMaster(cluster)).toMatchObject({ nodeAddress: '172.16.0.1', access: nodeLogin });
  expect(cluster.nodes.map((node) => resolveNode(cluster, node))[1]).toMatchObject({
    nodeAddress: '10.0.0.21',
    access: { user: 'ops' },
    worker: true,
    master: false,
  });
});

test('a master that is also a worker counts as a master', () => {
  expect(masters(spec()).map((n) => n.name)).toEqual(['m1']);
  expect(firstMaster(spec())).toMatchObject({ master: true, worker: true });
});

test('the host name comes from the spec, or else from the host, in lower case', () => {
  const hostnameWith = (node: object) => withHostname(firstMaster(spec({}, node)), 'Node-1\n').hostname;
  expect(hostnameWith({})).toBe('node-1');
  expect(hostnameWith({ hostname: 'master01' })).toBe('master01');
});

test('with Keepalived the endpoint uses the API server port; another load balancer may use a different port', () => {
  expect(apiPort(spec())).toBe(8443);
  expect(apiPort(spec({ endpoint: { kind: 'external', address: 'api.example.com', port: 443 } }))).toBe(6443);
});

test('resolving a node keeps its other settings', () => {
  const cluster = spec({}, { labels: { disk: 'ssd' } });
  expect(cluster.nodes.map((node) => resolveNode(cluster, node))[0]).toMatchObject({
    name: 'm1',
    port: 22,
    labels: { disk: 'ssd' },
  });
});
