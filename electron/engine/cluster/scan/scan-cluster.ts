import type { ClusterSpec, NodeSpec } from '../../../../shared/spec/cluster-spec.ts';
import { resolveNetwork } from '../../../../shared/components/chosen.ts';
import { evaluateBenchmark, type ScanPaths, scannedFiles, type NodeScanData } from '../../../../shared/cluster/scan/items.ts';
import { parseEtcdEnvFlags, parseManifestFlags, parseKubeletConfiguration } from '../../../../shared/cluster/scan/read.ts';
import type { Scan, ScannedListener } from '../../../../shared/cluster/scan/scan.ts';
import { apiPort, resolveNode, type ResolvedNode } from '../../../../shared/spec/resolve.ts';
import { concurrently } from '../../util/concurrently.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import type { Node } from '../../node/node.ts';
import { statPaths, type PathState, read } from '../../node/verbs.ts';
import { type ListenerTarget, scanListener } from './listener.ts';
import { manifestPath } from '../../../../shared/model/host-layout.ts';
import { etcdFilesOn } from '../../../../shared/spec/etcd-files.ts';

/** A manifest has only a few thousand bytes. */
const MAX_FILE_BYTES = 256 * 1024;
const components = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'] as const;

/**
 * Scans the current settings, files and listeners of every reachable node. Changes nothing.
 * @throws {ProblemError} as `Node.request`
 */
export async function scanCluster(spec: ClusterSpec, fleet: Fleet, signal: AbortSignal): Promise<Scan> {
  const nodes = spec.nodes.flatMap((nodeSpec) => {
    const node = fleet.nodes.get(nodeSpec.name);
    return node === undefined ? [] : [{ nodeSpec, node }];
  });
  const found = await concurrently(nodes, Math.max(1, nodes.length), async ({ nodeSpec, node }) => {
    const settings = await readNodeSettings(spec, nodeSpec, node, signal);
    return {
      items: evaluateBenchmark(settings, scanLocations(spec, nodeSpec, node)),
      listeners: await scanListeners(spec, { ...resolveNode(spec, nodeSpec), etcd: settings.etcd }, node, signal),
    };
  });
  return {
    schema: 'barque-scan/v1',
    at: new Date().toISOString(),
    items: found.flatMap(({ items }) => items),
    listeners: found.flatMap(({ listeners }) => listeners),
  };
}

const scanLocations = (spec: ClusterSpec, nodeSpec: NodeSpec, { layout }: Node): ScanPaths => ({
  layout,
  etcdData: resolveNode(spec, nodeSpec).storage.etcd,
  cni: `/etc/cni/net.d/${resolveNetwork(spec.network.plugin).configuration}`,
});

async function readNodeSettings(spec: ClusterSpec, nodeSpec: NodeSpec, node: Node, signal: AbortSignal): Promise<NodeScanData> {
  const { master, etcd: wantsMember } = resolveNode(spec, nodeSpec);
  const { layout, etcdData, cni } = scanLocations(spec, nodeSpec, node);
  const paths = [...scannedFiles(layout), etcdData, cni];
  const [states, kubelet, environment, ...manifests] = await node.request(
    [
      statPaths(paths),
      read(layout.kubeletConfig, MAX_FILE_BYTES),
      read(etcdFilesOn(spec, layout).environment, MAX_FILE_BYTES),
      ...components.map((name) => read(manifestPath(layout, name), MAX_FILE_BYTES)),
    ] as const,
    signal,
  );
  const flags = components.flatMap((name, index) => {
    const componentFlags = parseManifestFlags(manifests[index]?.toString('utf8') ?? '');
    return componentFlags === undefined ? [] : [[name, componentFlags] as const];
  });
  // a master keeps its member until `barque etcd move`
  const etcd = wantsMember || (master && Boolean(environment));
  const externalEtcdFlags = etcd && environment ? [['etcd', parseEtcdEnvFlags(environment.toString('utf8'))] as const] : [];
  return {
    host: nodeSpec.name,
    master,
    etcd,
    files: new Map(paths.map((path, index) => [path, toFileStatus(states[index])])),
    flags: new Map<string, ReadonlyMap<string, string>>([...flags, ...externalEtcdFlags]),
    kubelet: parseKubeletConfiguration(kubelet?.toString('utf8') ?? ''),
  };
}

const toFileStatus = (state: PathState | undefined) =>
  state === undefined || state.type === 'missing' ? undefined : { mode: state.mode, uid: state.uid, gid: state.gid };

async function scanListeners(
  spec: ClusterSpec,
  resolved: ResolvedNode,
  node: Node,
  signal: AbortSignal,
): Promise<ScannedListener[]> {
  const { name, master, etcd, nodeAddress: address } = resolved;
  const target = (component: string, port: number, listenAddress = address): ListenerTarget => ({
    host: name,
    component,
    address: listenAddress,
    port,
  });
  const all = [
    target('kubelet', 10_250),
    ...(master ? [target('kube-apiserver', apiPort(spec))] : []),
    ...(etcd ? [target('etcd', 2379), target('etcd peer', 2380)] : []),
    ...(master ? [target('kube-controller-manager', 10_257, '127.0.0.1'), target('kube-scheduler', 10_259, '127.0.0.1')] : []),
  ];
  const dial = await node.openDial(signal);
  return await concurrently(all, 2, (one) => scanListener(one, dial, signal));
}
