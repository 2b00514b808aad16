import { z } from 'zod';
import { layout } from '../../../../shared/model/layout.ts';
import { connectToApi, type ApiConnection } from './connect.ts';
import { parseExpiry, formatExpiredError, hasExpired, readExpiry } from '../machine/certificate-expiry.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import { acceptsTraffic } from '../machine/firewall.ts';
import type { Machine } from '../machine/machine.ts';
import { parseServerUrl } from './kube-view.ts';
import type { KubectlArgs } from './kubectl-args.ts';
import type { Call } from '../program/program.ts';
import { parseYaml } from '../program/yaml.ts';

const unauthorized = 'error: You must be logged in to the server (Unauthorized)';

/** Connects the simulated kubectl to the API server of `--server` or the kubeconfig; on failure, returns kubectl's error. */
export function connectToServer({ machine, cluster }: Pick<Call, 'machine' | 'cluster'>, args: KubectlArgs): ApiConnection {
  const path = args.option('--kubeconfig') ?? '/root/.kube/config';
  const text = machine.files.text(path);
  const caFile = args.option('--certificate-authority');
  const byToken = args.option('--token') !== undefined;
  for (const file of [...(byToken ? [] : [path]), ...(caFile === undefined ? [] : [caFile])])
    if (machine.files.text(file) === undefined) return { error: `error: stat ${file}: no such file or directory` };
  const url = args.option('--server') ?? parseServerUrl(text) ?? '';
  const [, address, port] = /^https:\/\/([^:/]+):(\d+)/.exec(url) ?? [];
  if (address === undefined || port === undefined) return { error: `error: no server in ${path}` };
  if (port === kubeletPort) return { error: kubeletError(cluster, address) };
  const connection = connectToApi(cluster, address, port, machine);
  if ('error' in connection) return connection;
  const serverExpiry = readExpiry(connection.machine, `${layout.kubernetesPki}/apiserver.crt`);
  if (hasExpired(machine, serverExpiry))
    return {
      error: `Unable to connect to the server: tls: failed to verify certificate: ${formatExpiredError(machine, serverExpiry)}`,
    };
  // an expired client certificate is only reported as Unauthorized
  return !byToken && hasExpired(connection.machine, readClientExpiry(machine, text ?? '')) ? { error: unauthorized } : connection;
}

const kubeconfigUsers = z.object({
  users: z.tuple([
    z.object({
      user: z.object({ 'client-certificate-data': z.base64().optional(), 'client-certificate': z.string().optional() }),
    }),
  ]),
});

/** Until when the client certificate in a kubeconfig is valid. */
function readClientExpiry(machine: Machine, text: string): number | undefined {
  const [firstUser] = kubeconfigUsers.safeParse(parseYaml(text)).data?.users ?? [];
  const { 'client-certificate-data': data, 'client-certificate': path } = firstUser?.user ?? {};
  if (data !== undefined) return parseExpiry(Buffer.from(data, 'base64').toString());
  return path === undefined ? undefined : readExpiry(machine, path);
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
