import assert from 'node:assert/strict';
import { labSpec } from '../../lab.ts';
import { watchKubeadm, type KubeadmWatch } from '../kubeadm-watch.ts';
import { type Kubectl, kubectlOutside } from '../kubectl.ts';
import type { Spec } from '../operator.ts';
import type { Cluster } from '../verify-cluster.ts';
import type { Stage } from '../stage.ts';
import { until } from '../until.ts';
import { startWriter, type Writer } from '../writer.ts';
import {
  type ClusterState,
  readClusterState,
  installEtcdClient,
  sentinel,
  writesNamespace,
  listWrittenNames,
} from './cluster-state.ts';

/** An existing cluster in use. */
export interface ClusterInUse {
  readonly stage: Stage;
  readonly cluster: Cluster;
  /** The names of its masters. */
  readonly masters: readonly string[];
  /** The spec that was applied. */
  readonly spec: Spec;
  readonly kubectl: Kubectl;
  readonly writer: Writer;
  /** Reports any further run of kubeadm. */
  readonly kubeadm: KubeadmWatch;
  /** Its state after the deployment. */
  readonly baseline: ClusterState;
  readonly close: () => Promise<void>;
}

/** Creates an object in a new cluster that must exist as long as the cluster, and returns the cluster's state. */
export async function createSentinelObject(
  { lab }: Stage,
  { nodes, topology }: Cluster,
  kubectl: Kubectl,
): Promise<ClusterState> {
  await kubectl(['create', 'namespace', sentinel]);
  await kubectl(['create', 'configmap', sentinel, '-n', sentinel, '--from-literal=stands=since its first day']);
  const masters = nodes.filter(({ role }) => role === 'master');
  await installEtcdClient(lab, masters, topology);
  const baseline = await readClusterState(
    lab,
    masters.map(({ name }) => name),
  );
  for (const one of baseline.values()) assert.ok(one.kubeSystem && one.sentinel && one.started.length === 2, JSON.stringify(one));
  return baseline;
}

/** Creates the sentinel object, and starts a client that writes through the endpoint all the time. */
export async function startClusterUse(stage: Stage, cluster: Cluster): Promise<ClusterInUse> {
  const { lab, step, signal } = stage;
  const kubectl = await kubectlOutside(stage, cluster.operator, cluster.version);
  return await step('create a sentinel object, and start a client that writes continuously', async () => {
    const baseline = await createSentinelObject(stage, cluster, kubectl);
    await kubectl(['create', 'namespace', writesNamespace]);
    const writer = startWriter(lab, cluster.operator.adminConf, writesNamespace);
    const kubeadm = watchKubeadm(lab);
    const close = async () => {
      await Promise.all([writer.stop(), kubeadm.stop()]);
    };
    const writes = () => Promise.resolve(writer.writes.find(({ ok }) => ok));
    await until('the first write', 30, writes, signal).catch(async (error: unknown) => {
      await close();
      throw error;
    });
    const spec = labSpec(cluster.nodes, { etcd: cluster.topology, kubernetes: cluster.version });
    return { stage, cluster, masters: [...baseline.keys()], spec, kubectl, writer, kubeadm, baseline, close };
  });
}

/** Acknowledged writes that are missing in the etcd of one of these masters, one line for each such master. */
export async function lostWrites({ stage, writer }: ClusterInUse, masters: readonly string[]): Promise<string[]> {
  const acknowledged = writer.writes.filter(({ ok }) => ok).map(({ name }) => name);
  const lost = await Promise.all(
    masters.map(async (master) => {
      const stored = await listWrittenNames(stage.lab, master);
      const missing = acknowledged.filter((name) => !stored.has(name));
      return missing.length === 0 ? [] : [`${master}: lost ${missing.length} of ${acknowledged.length} acknowledged writes`];
    }),
  );
  return lost.flat();
}
