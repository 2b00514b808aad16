import { layout } from '../../../../shared/model/layout.ts';
import { connectClient, type ApiConnection } from './connect.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import { acceptsTraffic } from '../machine/firewall.ts';
import { readCertificates } from '../machine/tls.ts';
import { parseKubeconfig, parseServer, unauthorized } from './kubeconfig.ts';
import type { KubectlArgs } from './kubectl-args.ts';
import type { Call } from '../program/program.ts';

/** Connects the simulated kubectl to the API server of `--server` or the kubeconfig; on failure, returns kubectl's error. */
export function connectToServer({ machine, cluster }: Pick<Call, 'machine' | 'cluster'>, args: KubectlArgs): ApiConnection {
  const path = args.option('--kubeconfig') ?? '/root/.kube/config';
  const caFile = args.option('--certificate-authority');
  const byToken = args.option('--token') !== undefined;
  for (const file of [...(byToken ? [] : [path]), ...(caFile === undefined ? [] : [caFile])])
    if (machine.files.read(file) === undefined) return { error: `error: stat ${file}: no such file or directory` };
  const configured = parseKubeconfig(machine, machine.files.read(path));
  const server = args.option('--server') ?? configured.server;
  const { address, port } = parseServer(server) ?? {};
  if (address === undefined) return { error: `error: no server in ${path}` };
  if (port === kubeletPort) return { error: kubeletError(cluster, address) };
  const trusted = caFile === undefined ? configured.trusted : readCertificates(machine, caFile);
  return connectClient(cluster, machine, { server, trusted, certificate: byToken ? [] : configured.certificate });
}

const kubeletPort = '10250';
/** The health ports of the kubelet, the controller manager and the scheduler. */
const healthPorts = ['10248', '10257', '10259'];
const etcdPeerPort = '2380';

/**
 * Whether `--server` answers, if it is a component's health port or an etcd member's peer port; undefined for any other port.
 */
export function probeComponent({ machine, cluster }: Pick<Call, 'machine' | 'cluster'>, args: KubectlArgs): boolean | undefined {
  const [, address = '', port = ''] = /^https?:\/\/([^:/]+):(\d+)/.exec(args.option('--server') ?? '') ?? [];
  if (healthPorts.includes(port)) return machine.isActive(layout.kubeletUnit);
  if (port !== etcdPeerPort) return undefined;
  const peer = cluster.findByAddress(address);
  const active = peer?.unit(layout.etcdUnit)?.active;
  return peer !== undefined && acceptsTraffic(peer, machine, 'tcp', port) && (active === 'active' || active === 'activating');
}

/** kubectl's error for a request to the kubelet's port. It always fails, because no simulated client has a valid token. */
const kubeletError = (cluster: PracticeCluster, address: string): string =>
  cluster.findByAddress(address)?.isActive(layout.kubeletUnit)
    ? unauthorized
    : `The connection to the server ${address}:${kubeletPort} was refused - did you specify the right host or port?`;
