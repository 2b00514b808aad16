import { z } from 'zod';
import { type Lab, onNode } from '../lab.ts';

/** `classic` is an external etcd with the classic file names. */
export type Topology = 'external' | 'stacked' | 'classic';

/** The files for an etcd client on a master. */
export const clientFiles = {
  external: { ca: '/etc/etcd/pki/ca.crt', cert: '/etc/etcd/pki/client.crt', key: '/etc/etcd/pki/client.key' },
  classic: {
    ca: '/etc/kubernetes/pki/etcd/ca.pem',
    cert: '/etc/kubernetes/pki/etcd/client.pem',
    key: '/etc/kubernetes/pki/etcd/client-key.pem',
  },
  stacked: {
    ca: '/etc/kubernetes/pki/etcd/ca.crt',
    cert: '/etc/kubernetes/pki/etcd/healthcheck-client.crt',
    key: '/etc/kubernetes/pki/etcd/healthcheck-client.key',
  },
};

/** The shell command that starts etcdctl on a master. */
export function etcdctl(topology: Topology, ...args: readonly string[]): string {
  const { ca, cert, key } = clientFiles[topology];
  const access = `--endpoints=https://127.0.0.1:2379 --cacert=${ca} --cert=${cert} --key=${key} --command-timeout=5s`;
  return `/opt/barque/bin/etcdctl ${access} ${args.join(' ')}`;
}

/** Parses etcdctl's JSON. A member's id is a 64-bit number that JSON.parse would round, so it becomes a string. */
export const parseEtcdJson = (text: string): unknown => JSON.parse(text.replace(/:(\d{16,})/g, ':"$1"'));
const id = z.union([z.string(), z.number()]).transform(String);
const header = z.object({ cluster_id: id, member_id: id });
const memberList = z.object({
  header,
  members: z.array(
    z.object({ ID: id, name: z.string(), clientURLs: z.array(z.string()), isLearner: z.boolean().default(false) }),
  ),
});
const statusList = z.array(z.object({ Endpoint: z.string(), Status: z.object({ header, leader: id }) }));
const healthList = z.array(z.object({ endpoint: z.string(), health: z.boolean() }));

export interface Member {
  readonly id: string;
  readonly name: string;
  readonly learner: boolean;
  readonly healthy: boolean;
  readonly leads: boolean;
}

/** The state of etcd on a master, over SSH. @throws if a member does not answer */
export async function readEtcdStatus(
  lab: Lab,
  master: string,
  topology: Topology,
): Promise<{ cluster: string; members: Member[] }> {
  const query = (...args: string[]) => onNode(lab, master, etcdctl(topology, ...args, '-w', 'json'));
  const { header: listHeader, members } = memberList.parse(parseEtcdJson(await query('member', 'list')));
  const health = healthList.parse(parseEtcdJson(await query('endpoint', 'health', '--cluster')));
  const status = statusList.parse(parseEtcdJson(await query('endpoint', 'status', '--cluster')));
  const leader = status[0]?.Status.leader;
  return {
    cluster: listHeader.cluster_id,
    members: members.map(({ ID, name, clientURLs, isLearner }) => ({
      id: ID,
      name,
      learner: isLearner,
      healthy: health.some(({ endpoint, health: isHealthy }) => isHealthy && clientURLs.includes(endpoint)),
      leads: ID === leader,
    })),
  };
}

/** Keys that controllers create and delete by themselves. */
const transientKeys =
  /^\/registry\/(events|leases|masterleases|pods|endpointslices|certificatesigningrequests|secrets\/kube-system\/bootstrap-token-)/;

/** Lists Kubernetes' keys in etcd, sorted, without the transient ones. */
export async function persistentKeys(lab: Lab, master: string, topology: Topology): Promise<string[]> {
  const keys = await onNode(lab, master, etcdctl(topology, 'get', '--prefix', '/registry/', '--keys-only'));
  return keys.split('\n').filter((key) => key !== '' && !transientKeys.test(key));
}
