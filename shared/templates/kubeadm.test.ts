import { loadAll } from 'js-yaml';
import { describe, expect, test } from 'vitest';
import { clusterSpec } from '../spec/cluster-spec.ts';
import { clusterDns } from '../spec/service-addresses.ts';
import { ignoredOnRetry, kubeadmInit, kubeadmJoin, kubeletPatch } from './kubeadm.ts';
import { isObject, type JsonObject } from '../model/merge.ts';
import { sampleCluster } from './sample.fixture.ts';

const golden = (name: string) => `golden/${name}.golden`;
/** The document of that kind in a stream. */
function pick(stream: string, kind: string): JsonObject {
  const found = loadAll(stream).find((d) => isObject(d) && d['kind'] === kind);
  return isObject(found) ? found : expect.unreachable(kind);
}

describe("kubeadm's configuration", () => {
  test.each([
    ['1.34.4', 'external'],
    ['1.35.4', 'stacked'],
    ['1.30.1', 'external'],
  ])('is rendered for Kubernetes %s with %s etcd', async (version, topology) => {
    const s = sampleCluster({ kubernetes: { version }, etcd: { topology } });
    await expect(kubeadmInit(s, s.first)).toMatchFileSnapshot(golden(`kubeadm-init-${version}-${topology}`));
    await expect(kubeadmJoin(s, s.second)).toMatchFileSnapshot(golden(`kubeadm-join-master-${version}-${topology}`));
    await expect(kubeadmJoin(s, s.worker)).toMatchFileSnapshot(golden(`kubeadm-join-worker-${version}-${topology}`));
  });

  test('ignores apiVersion and kind in `merge` overrides', () => {
    const old = { apiVersion: 'kubeadm.k8s.io/v1beta2', kind: 'Other' };
    const [plain, pasted] = [
      sampleCluster(),
      sampleCluster({ merge: { kubeadm: { init: old, cluster: old, join: old, kubelet: old, kubeProxy: old } } }),
    ];
    expect(kubeadmInit(pasted, pasted.first)).toBe(kubeadmInit(plain, plain.first));
    expect(kubeadmJoin(pasted, pasted.worker)).toBe(kubeadmJoin(plain, plain.worker));
  });

  test('v1beta3 gets the values of flags as strings', () => {
    const cluster = { scheduler: { extraArgs: { v: 2, profiling: false } } };
    const s = sampleCluster({ kubernetes: { version: '1.30.1' }, merge: { kubeadm: { cluster } } });
    expect(pick(kubeadmInit(s, s.first), 'ClusterConfiguration')).toMatchObject({
      scheduler: { extraArgs: { v: '2', profiling: 'false' } },
    });
  });

  test('uses v1beta4 from Kubernetes 1.31 on', () => {
    const version = (v: string) => {
      const s = sampleCluster({ kubernetes: { version: v } });
      return pick(kubeadmInit(s, s.first), 'ClusterConfiguration')['apiVersion'];
    };
    expect([version('1.30.14'), version('1.31.0')]).toEqual(['kubeadm.k8s.io/v1beta3', 'kubeadm.k8s.io/v1beta4']);
  });

  test('each API server uses only its local etcd member', () => {
    const s = sampleCluster();
    expect(pick(kubeadmInit(s, s.first), 'ClusterConfiguration')).toMatchObject({
      etcd: { external: { endpoints: ['https://127.0.0.1:2379'] } },
    });
  });

  test("the API server's SANs are the endpoint, every master's name and address, and the extra SANs, each once", () => {
    const s = sampleCluster({ endpoint: { name: 'api.site' }, apiServer: { extraSans: ['k8s.example.com', '10.0.0.11'] } });
    expect(pick(kubeadmInit(s, s.first), 'ClusterConfiguration')).toMatchObject({
      apiServer: {
        certSANs: [
          ...['10.0.0.5', 'api.site', 'm1.site', '10.0.0.11', 'm2.site', '10.0.0.12', 'm3.site', '10.0.0.13'],
          ...['127.0.0.1', 'k8s.example.com'],
        ],
      },
    });
  });

  test("kubeadm gets the spec's key algorithm and certificate validity, unless they are its defaults", () => {
    const render = (overrides: JsonObject) => {
      const s = sampleCluster(overrides);
      const { encryptionAlgorithm, certificateValidityPeriod } = pick(kubeadmInit(s, s.first), 'ClusterConfiguration');
      return [encryptionAlgorithm, certificateValidityPeriod];
    };
    expect(render({})).toEqual([undefined, undefined]);
    expect(render({ certificates: { algorithm: 'ecdsa-p384', validity: { leaves: 90 } } })).toEqual(['ECDSA-P384', '2160h0m0s']);
    // v1beta3 knows neither
    expect(render({ kubernetes: { version: '1.30.1' }, certificates: { validity: { leaves: 90 } } })).toEqual([
      undefined,
      undefined,
    ]);
  });

  test('the controller manager signs kubelet certificates with the same validity as other leaf certificates', () => {
    const render = (overrides: JsonObject) => {
      const s = sampleCluster(overrides);
      return pick(kubeadmInit(s, s.first), 'ClusterConfiguration')['controllerManager'];
    };
    const years100 = { certificates: { validity: { authorities: 36_500, leaves: 36_500 } } };
    const flag = { 'cluster-signing-duration': '876000h0m0s' };
    expect(render({})).toBeUndefined();
    expect(render({ ...years100, kubernetes: { version: '1.30.1' } })).toEqual({ extraArgs: flag });
    expect(render(years100)).toEqual({ extraArgs: [{ name: 'cluster-signing-duration', value: '876000h0m0s' }] });
  });

  test("with a parent CA, pods get a self-signed copy of the cluster's CA", () => {
    const certificate = '-----BEGIN CERTIFICATE-----\nTUlJ\n-----END CERTIFICATE-----\n';
    const s = sampleCluster({ certificates: { parent: { certificate, secret: 'company-ca' } } });
    expect(pick(kubeadmInit(s, s.first), 'ClusterConfiguration')).toMatchObject({
      controllerManager: { extraArgs: [{ name: 'root-ca-file', value: '/etc/kubernetes/pki/ca-self-signed.crt' }] },
    });
  });

  test("with `etcd.files: classic`, the API servers use etcd's .pem file names", () => {
    const s = sampleCluster({ etcd: { files: 'classic' } });
    const pki = '/etc/kubernetes/pki/etcd';
    expect(pick(kubeadmInit(s, s.first), 'ClusterConfiguration')).toMatchObject({
      etcd: { external: { caFile: `${pki}/ca.pem`, certFile: `${pki}/client.pem`, keyFile: `${pki}/client-key.pem` } },
    });
  });

  test('stacked etcd gets the extra SANs through kubeadm', () => {
    const s = sampleCluster({ etcd: { topology: 'stacked', extraSans: ['etcd.site'] } });
    expect(pick(kubeadmInit(s, s.first), 'ClusterConfiguration')).toMatchObject({
      etcd: { local: { serverCertSANs: ['etcd.site'], peerCertSANs: ['etcd.site'] } },
    });
  });

  test('the API servers listen on the port of a Keepalived endpoint, and on 6443 behind a load balancer', () => {
    const render = (endpoint: JsonObject) => {
      const s = sampleCluster({ endpoint });
      const init = kubeadmInit(s, s.first);
      return [pick(init, 'InitConfiguration')['localAPIEndpoint'], pick(init, 'ClusterConfiguration')['controlPlaneEndpoint']];
    };
    expect(render({ port: 8443 })).toEqual([{ advertiseAddress: '10.0.0.11', bindPort: 8443 }, '10.0.0.5:8443']);
    expect(render({ kind: 'external', address: 'lb.site', port: 443 })).toEqual([
      { advertiseAddress: '10.0.0.11', bindPort: 6443 },
      'lb.site:443',
    ]);
  });

  test('only masters that join have a local API endpoint', () => {
    const s = sampleCluster();
    expect(pick(kubeadmJoin(s, s.second), 'JoinConfiguration')).toHaveProperty('controlPlane');
    expect(pick(kubeadmJoin(s, s.worker), 'JoinConfiguration')).not.toHaveProperty('controlPlane');
  });
});

describe('node registration', () => {
  const registration = (node: JsonObject, version = '1.34.4') => {
    const other = { name: 'm2', address: '10.0.0.12', roles: ['master'] };
    const s = sampleCluster({
      kubernetes: { version },
      nodes: [{ name: 'm1', address: '10.0.0.11', roles: ['master'], ...node }, other],
    });
    return pick(kubeadmInit(s, s.first), 'InitConfiguration')['nodeRegistration'];
  };
  const taint = { key: 'gpu', value: 'yes', effect: 'NoSchedule' };

  test("a master has kubeadm's control plane taint, unless it is also a worker", () => {
    expect(registration({})).not.toHaveProperty('taints');
    expect(registration({ roles: ['master', 'worker'] })).toMatchObject({ taints: [] });
  });
  test("a node's taints are added to the control plane taint", () => {
    const controlPlaneTaint = { key: 'node-role.kubernetes.io/control-plane', value: '', effect: 'NoSchedule' };
    expect(registration({ taints: [taint] })).toMatchObject({ taints: [controlPlaneTaint, taint] });
    expect(registration({ taints: [taint] }, '1.23.5')).toMatchObject({
      taints: [{ ...controlPlaneTaint, key: 'node-role.kubernetes.io/master' }, taint],
    });
    expect(registration({ taints: [taint], roles: ['master', 'worker'] })).toMatchObject({ taints: [taint] });
  });
  test('labels and a custom kubelet directory become kubelet flags', () => {
    const node = { labels: { disk: 'ssd', 'example.com/rack': '7' }, storage: { kubelet: '/data/kubelet' } };
    expect(registration(node)).toMatchObject({
      kubeletExtraArgs: [
        { name: 'node-ip', value: '10.0.0.11' },
        { name: 'node-labels', value: 'disk=ssd,example.com/rack=7' },
        { name: 'root-dir', value: '/data/kubelet' },
      ],
    });
  });
});

describe('a custom pod log directory', () => {
  const resolvConf = '/etc/resolv.conf';
  const nameservers = `resolvConf: ${resolvConf}\n`;
  test('for all nodes is set in the shared KubeletConfiguration', () => {
    const s = sampleCluster({ storage: { root: '/data' } });
    expect(pick(kubeadmInit(s, s.first), 'KubeletConfiguration')).toMatchObject({ podLogsDir: '/data/log/pods' });
    expect(kubeletPatch(s.spec, s.first, { resolvConf })).toBe(nameservers);
  });
  test("for one node is set in that node's patch", () => {
    const worker = { name: 'w1', address: '10.0.0.21', roles: ['worker'], storage: { logs: '/logs' } };
    const s = sampleCluster({
      nodes: [...['m1', 'm2'].map((name, i) => ({ name, address: `10.0.0.1${i}`, roles: ['master'] })), worker],
    });
    expect(kubeletPatch(s.spec, s.worker, { resolvConf })).toBe(`${nameservers}podLogsDir: /logs\n`);
    expect(pick(kubeadmJoin(s, s.worker), 'JoinConfiguration')).toMatchObject({ patches: { directory: '/etc/barque/patches' } });
  });
  test('can be reset to the default for one node', () => {
    const worker = { name: 'w1', address: '10.0.0.21', roles: ['worker'], storage: { logs: '/var/log/pods' } };
    const masters = ['m1', 'm2'].map((name, i) => ({ name, address: `10.0.0.1${i}`, roles: ['master'] }));
    const s = sampleCluster({ storage: { root: '/data' }, nodes: [...masters, worker] });
    expect(kubeletPatch(s.spec, s.worker, { resolvConf })).toBe(`${nameservers}podLogsDir: /var/log/pods\n`);
  });
});

describe('overrides in `merge`', () => {
  test("take precedence over a node's kubelet patch", () => {
    const s = sampleCluster({ merge: { kubeadm: { kubelet: { resolvConf: '/etc/pods/resolv.conf' } } } });
    expect(kubeletPatch(s.spec, s.first, { resolvConf: '/etc/resolv.conf' })).toBe('resolvConf: /etc/pods/resolv.conf\n');
  });
  test('are merged last, each into its own document', () => {
    const s = sampleCluster({
      merge: {
        kubeadm: {
          init: { nodeRegistration: { ignorePreflightErrors: ['SystemVerification'] } },
          cluster: { imageRepository: 'registry.site/k8s', networking: { dnsDomain: 'merged.local' } },
          join: { nodeRegistration: { imagePullPolicy: 'Never' } },
          kubelet: { failCgroupV1: false },
          kubeProxy: { mode: 'ipvs', conntrack: { maxPerCore: 0 } },
        },
      },
    });
    const init = kubeadmInit(s, s.first);
    expect(pick(init, 'InitConfiguration')).toMatchObject({
      nodeRegistration: { name: 'm1.site', ignorePreflightErrors: ['SystemVerification'] },
    });
    expect(pick(init, 'ClusterConfiguration')).toMatchObject({
      imageRepository: 'registry.site/k8s',
      networking: { dnsDomain: 'merged.local', podSubnet: '10.244.0.0/16' },
    });
    expect(pick(init, 'KubeletConfiguration')).toMatchObject({ failCgroupV1: false, cgroupDriver: 'systemd' });
    expect(pick(init, 'KubeProxyConfiguration')).toMatchObject({ mode: 'ipvs', conntrack: { maxPerCore: 0 } });
    expect(pick(kubeadmJoin(s, s.worker), 'JoinConfiguration')).toMatchObject({
      nodeRegistration: { name: 'w1.site', imagePullPolicy: 'Never' },
    });
  });

  const rendered = Object.entries({
    'service-node-port-range': '30000-32767',
    'shutdown-watch-termination-grace-period': '5s',
    'permit-port-sharing': 'true',
  });
  const lists = [
    { name: 'v', value: '4' },
    { name: 'feature-gates', value: 'A=true' },
    { name: 'feature-gates', value: 'B=true' },
  ];
  test.each([
    ['a list', lists],
    ['a map', { v: '4', 'feature-gates': ['A=true', 'B=true'] }],
  ])('arguments given as %s are merged with the rendered arguments', (_, extraArgs) => {
    const merged = {
      kubeadm: { cluster: { apiServer: { extraArgs } }, join: { nodeRegistration: { kubeletExtraArgs: { v: '2' } } } },
    };
    const s = sampleCluster({ merge: merged });
    expect(pick(kubeadmInit(s, s.first), 'ClusterConfiguration')).toMatchObject({
      apiServer: { extraArgs: [...rendered.map(([name, value]) => ({ name, value })), ...lists] },
    });
    expect(pick(kubeadmJoin(s, s.worker), 'JoinConfiguration')).toMatchObject({
      nodeRegistration: {
        kubeletExtraArgs: [
          { name: 'node-ip', value: '10.0.0.21' },
          { name: 'v', value: '2' },
        ],
      },
    });
  });
  test('arguments are a map for an old version, in whatever form they are given', () => {
    const extraArgs = [{ name: 'v', value: '4' }];
    const s = sampleCluster({ kubernetes: { version: '1.28.1' }, merge: { kubeadm: { cluster: { apiServer: { extraArgs } } } } });
    expect(pick(kubeadmInit(s, s.first), 'ClusterConfiguration')).toMatchObject({
      apiServer: { extraArgs: { ...Object.fromEntries(rendered), v: '4' } },
    });
  });
  test('null removes a rendered argument', () => {
    const extraArgs = Object.fromEntries(rendered.map(([name]) => [name, null]));
    const merge = clusterSpec.shape.merge.parse({ kubeadm: { cluster: { apiServer: { extraArgs } } } });
    const s = sampleCluster();
    expect(pick(kubeadmInit({ ...s, spec: { ...s.spec, merge } }, s.first), 'ClusterConfiguration')).toMatchObject({
      apiServer: { extraArgs: [] },
    });
  });
});

test.each([
  ['10.96.0.0/12', '10.96.0.10'],
  ['192.168.255.240/28', '192.168.255.250'],
  ['172.20.0.0/16', '172.20.0.10'],
])('in the service subnet %s, the DNS Service gets the address %s', (subnet, address) => {
  expect(clusterDns(subnet)).toBe(address);
});

describe('preflight errors that are ignored on a retry', () => {
  const s = sampleCluster();
  const stacked = sampleCluster({ etcd: { topology: 'stacked' }, endpoint: { port: 8443 }, storage: { root: '/data' } });
  const controlPlane = ['apiserver', 'controller-manager', 'scheduler'].map(
    (c) => `FileAvailable--etc-kubernetes-manifests-kube-${c}.yaml`,
  );
  const joined = ['FileAvailable--etc-kubernetes-kubelet.conf', 'FileAvailable--etc-kubernetes-bootstrap-kubelet.conf'];

  test('cover the leftovers of an interrupted init', () => {
    expect(ignoredOnRetry('init', s, s.first)).toEqual(['Port-10250', 'Port-6443', 'Port-10257', 'Port-10259', ...controlPlane]);
  });
  test("cover the leftovers of a master's interrupted join, with stacked etcd", () => {
    expect(ignoredOnRetry('join-master', stacked, stacked.second)).toEqual([
      ...['Port-10250', ...joined, 'Port-8443', 'Port-10257', 'Port-10259', ...controlPlane, 'Port-2379', 'Port-2380'],
      ...['FileAvailable--etc-kubernetes-manifests-etcd.yaml', 'DirAvailable--data-etcd'],
    ]);
  });
  test("cover the leftovers of a worker's interrupted join", () => {
    expect(ignoredOnRetry('join-worker', s, s.worker)).toEqual([
      ...['Port-10250', ...joined, 'FileAvailable--etc-kubernetes-pki-ca.crt'],
    ]);
  });
});
