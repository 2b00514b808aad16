import { z } from 'zod';
import { layout } from '../../../../shared/model/layout.ts';
import { reachApi, type Reached } from './reach-api.ts';
import { endOf, expiredWords, isPast, validUntil } from '../machine/certificate-times.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import { receives } from '../machine/firewall.ts';
import type { Machine } from '../machine/machine.ts';
import { serverIn } from './kube-view.ts';
import type { Line } from './kubectl-line.ts';
import type { Call } from '../program/program.ts';
import { yamlOf } from '../program/yaml.ts';

const unauthorized = 'error: You must be logged in to the server (Unauthorized)';

/** The API server for a kubeconfig, or the one that is given instead; or the error that kubectl prints if it does not answer. */
export function serverOf({ machine, cluster }: Pick<Call, 'machine' | 'cluster'>, line: Line): Reached {
  const path = line.option('--kubeconfig') ?? '/root/.kube/config';
  const text = machine.files.text(path);
  const trusted = line.option('--certificate-authority');
  const byToken = line.option('--token') !== undefined;
  for (const file of [...(byToken ? [] : [path]), ...(trusted === undefined ? [] : [trusted])])
    if (machine.files.text(file) === undefined) return { silent: `error: stat ${file}: no such file or directory` };
  const named = line.option('--server') ?? serverIn(text) ?? '';
  const [, address, port] = /^https:\/\/([^:/]+):(\d+)/.exec(named) ?? [];
  if (address === undefined || port === undefined) return { silent: `error: no server in ${path}` };
  if (port === kubeletPort) return { silent: kubeletSays(cluster, address) };
  const reached = reachApi(cluster, address, port, machine);
  if ('silent' in reached) return reached;
  const served = validUntil(reached.machine, `${layout.kubernetesPki}/apiserver.crt`);
  if (isPast(machine, served))
    return { silent: `Unable to connect to the server: tls: failed to verify certificate: ${expiredWords(machine, served)}` };
  // a refused client gets no reason
  return !byToken && isPast(reached.machine, clientEnd(machine, text ?? '')) ? { silent: unauthorized } : reached;
}

const user = z.object({
  users: z.tuple([
    z.object({
      user: z.object({ 'client-certificate-data': z.base64().optional(), 'client-certificate': z.string().optional() }),
    }),
  ]),
});

/** Until when the client certificate in a kubeconfig is valid. */
function clientEnd(machine: Machine, text: string): number | undefined {
  const [first] = user.safeParse(yamlOf(text)).data?.users ?? [];
  const { 'client-certificate-data': data, 'client-certificate': path } = first?.user ?? {};
  if (data !== undefined) return endOf(Buffer.from(data, 'base64').toString());
  return path === undefined ? undefined : validUntil(machine, path);
}

const kubeletPort = '10250';
/** The health ports of the kubelet, the controller manager and the scheduler. */
const healthPorts = ['10248', '10257', '10259'];
const etcdPeerPort = '2380';

/**
 * Whether a server other than an API server answers: a component's health port, or an etcd member's peer port; undefined for all
 * others.
 */
export function otherAnswers({ machine, cluster }: Pick<Call, 'machine' | 'cluster'>, line: Line): boolean | undefined {
  const [, address = '', port = ''] = /^https?:\/\/([^:/]+):(\d+)/.exec(line.option('--server') ?? '') ?? [];
  if (healthPorts.includes(port)) return machine.isActive(layout.kubeletUnit);
  if (port !== etcdPeerPort) return undefined;
  const peer = cluster.byAddress(address);
  const active = peer?.unit(layout.etcdUnit)?.active;
  return peer !== undefined && receives(peer, machine, 'tcp', port) && (active === 'active' || active === 'activating');
}

/** No client of the kubelet has a valid token. */
const kubeletSays = (cluster: PracticeCluster, address: string): string =>
  cluster.byAddress(address)?.isActive(layout.kubeletUnit)
    ? unauthorized
    : `The connection to the server ${address}:${kubeletPort} was refused - did you specify the right host or port?`;
