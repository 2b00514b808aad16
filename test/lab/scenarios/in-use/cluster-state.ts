import { z } from 'zod';
import { type Lab, type LabNode, onNode } from '../../lab.ts';
import { clientFiles, parseEtcdJson, type Topology } from '../etcd.ts';
import { until } from '../until.ts';

/** The sentinel object, which must exist as long as the cluster: a ConfigMap with this name in a namespace with this name. */
export const sentinel = 'sentinel';
/** The namespace for the writer's objects. */
export const writesNamespace = 'written';

/** The state of the cluster according to one master: its own etcd member and its own processes. */
export interface MasterState {
  /** The uid of the namespace kube-system; empty if etcd does not have it. */
  readonly kubeSystem: string;
  /** The uid of the sentinel object; empty if etcd does not have it. */
  readonly sentinel: string;
  /** The etcd members: id, name and peer addresses. */
  readonly members: readonly string[];
  readonly revision: number;
  /** The processes of etcd and of the API server: name, pid and start time, in clock ticks since boot. */
  readonly started: readonly string[];
}

/** The processes of a master whose starts are compared. */
export const trackedProcesses = ['etcd', 'kube-apiserver'];

/** By the names of the masters. */
export type ClusterState = ReadonlyMap<string, MasterState>;

/** A separate client certificate for etcd, so that the state can be read even after a case has damaged certificates or /etc. */
const clientCertDirectory = '/var/tmp/lab-etcd-client';

/** Installs that certificate. It survives a power cut. */
export async function installEtcdClient(lab: Lab, masters: readonly LabNode[], topology: Topology): Promise<void> {
  const { cert, key } = clientFiles[topology];
  const copy = `install -d -m 700 ${clientCertDirectory} && install -m 600 ${cert} ${clientCertDirectory}/client.crt && install -m 600 ${key} ${clientCertDirectory}/client.key`;
  await Promise.all(masters.map(({ name }) => onNode(lab, name, copy)));
}

// The server's certificate is not verified, because it may have expired.
const access = `--endpoints=https://127.0.0.1:2379 --insecure-skip-tls-verify --cert=${clientCertDirectory}/client.crt --key=${clientCertDirectory}/client.key`;
const etcdctl = `/opt/barque/bin/etcdctl ${access} --command-timeout=10s`;
// Objects are stored as protobuf; the first uid in one is its own. Only a missing key prints nothing.
const uidPattern = '[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}';
const uid = (key: string) =>
  `value=$(${etcdctl} get ${key} --print-value-only | { grep -aoE '${uidPattern}' || :; } | { head -n 1; cat >/dev/null; })`;
/** A shell command that prints name, pid and start time of each running program with one of these names (the first 15 characters). */
export const startTimesCommand = (...names: readonly string[]): string =>
  'for d in /proc/[0-9]*; do read -r comm 2>/dev/null <"$d/comm" || continue; ' +
  `case $comm in ${names.join('|')}) echo "$comm \${d#/proc/} $(cut -d" " -f22 "$d/stat")";; esac; done`;
/** The processes of etcd and the API server on these masters, with their start times. */
export const readStartTimes = (lab: Lab, masters: readonly string[]): Promise<string[]> =>
  Promise.all(masters.map((name) => onNode(lab, name, `{ ${startTimesCommand(...trackedProcesses)}; } | sort`)));
const stateScript = [
  'set -eo pipefail',
  `members=$(${etcdctl} member list -w json)`,
  `status=$(${etcdctl} endpoint status -w json)`,
  `${uid('/registry/namespaces/kube-system')}; kube=$value`,
  uid(`/registry/configmaps/${sentinel}/${sentinel}`),
  `printf '%s\\n%s\\n%s\\n%s\\n' "$members" "$status" "$kube" "$value"`,
  `{ ${startTimesCommand(...trackedProcesses)}; } | sort`,
].join('\n');

const id = z.union([z.string(), z.number()]).transform(String);
const memberList = z.object({
  members: z.array(z.object({ ID: id, name: z.string().default(''), peerURLs: z.array(z.string()) })),
});
const statusList = z.array(z.object({ Status: z.object({ header: z.object({ revision: z.number() }) }) })).length(1);

/**
 * Parses the output of `stateScript`.
 * @throws if it is invalid
 */
export function parseMasterState(output: string): MasterState {
  const [members = '', status = '', kubeSystem = '', sentinelUid = '', ...started] = output.trimEnd().split('\n');
  const [first] = statusList.parse(parseEtcdJson(status));
  return {
    kubeSystem,
    sentinel: sentinelUid,
    members: memberList
      .parse(parseEtcdJson(members))
      .members.map(({ ID, name, peerURLs }) => `${ID} ${name} ${peerURLs.join(',')}`)
      .sort(),
    revision: first?.Status.header.revision ?? 0,
    started,
  };
}

/** The time limit for an answer in seconds; a busy master is tried several times. */
const timeoutSeconds = 60;

/** Reads the state on these masters. @throws if one cannot be reached, or its etcd member does not answer or has no quorum */
export async function readClusterState(lab: Lab, masters: readonly string[]): Promise<ClusterState> {
  const states = masters.map(async (name) => {
    const output = await until(`etcd answers on ${name}`, timeoutSeconds, () => onNode(lab, name, stateScript));
    return [name, parseMasterState(output)] as const;
  });
  return new Map(await Promise.all(states));
}

/**
 * The differences between two states; only the revision may increase.
 * @param restarted the names of processes that may have been restarted, as after a power cut
 */
export function stateChanges(before: ClusterState, after: ClusterState, restarted: readonly string[] = []): string[] {
  const stableProcesses = ({ started }: MasterState) =>
    started.filter((one) => !restarted.some((name) => one.startsWith(`${name} `)));
  return [...before].flatMap(([master, previous]) => {
    const current = after.get(master);
    if (!current) return [`${master}: was not read again`];
    const compare = (what: string, from: readonly string[], to: readonly string[]) =>
      from.join() === to.join() ? [] : [`${master}: ${what} was ${from.join('; ') || 'none'}, is ${to.join('; ') || 'none'}`];
    return [
      ...compare("kube-system's uid", [previous.kubeSystem], [current.kubeSystem]),
      ...compare("the sentinel's uid", [previous.sentinel], [current.sentinel]),
      ...compare("etcd's members", previous.members, current.members),
      ...(current.revision < previous.revision
        ? [`${master}: etcd's revision fell from ${previous.revision} to ${current.revision}`]
        : []),
      ...compare('processes', stableProcesses(previous), stableProcesses(current)),
    ];
  });
}

/** The names of the writer's objects in a master's etcd. */
export async function listWrittenNames(lab: Lab, master: string): Promise<ReadonlySet<string>> {
  const prefix = `/registry/configmaps/${writesNamespace}/`;
  const keys = await onNode(lab, master, `${etcdctl} get --prefix ${prefix} --keys-only`);
  return new Set(keys.split('\n').flatMap((key) => (key.startsWith(prefix) ? [key.slice(prefix.length)] : [])));
}
