import type { PracticeCluster } from '../cluster/cluster.ts';
import type { Machine } from '../machine/machine.ts';
import { kubeletVersion } from '../machine/versions.ts';
import { parseServerUrl } from './kube-view.ts';
import { connectToApi } from './connect.ts';

/** Simulates a starting kubelet: it recreates its Node object if that is missing, without kubeadm's labels and taints. */
export function registerKubelet(cluster: PracticeCluster, machine: Machine): void {
  const server = parseServerUrl(machine.files.text('/etc/kubernetes/kubelet.conf')) ?? '';
  const [, address, port] = /^https:\/\/([^:/]+):(\d+)/.exec(server) ?? [];
  const connection = address === undefined || port === undefined ? undefined : connectToApi(cluster, address, port);
  if (connection === undefined || !('etcd' in connection)) return;
  const { store } = connection.etcd;
  if ([...store.nodes.values()].some((node) => node.machine === machine.config.name)) return;
  store.putNode({
    ...{ name: machine.hostname.toLowerCase(), machine: machine.config.name, registered: cluster.clock.now() },
    ...{ version: `v${kubeletVersion(machine) ?? ''}`, controlPlane: false, labels: {}, taints: [] },
  });
}
