import { X509Certificate } from 'node:crypto';
import { apiViewOf, clusterQuery } from '../../../shared/cluster/kubernetes-answers.ts';
import { etcdViewOf } from '../../../shared/cluster/etcd-answers.ts';
import { leftoverPaths } from '../../../shared/preflight/leftovers.ts';
import type { FactsQuery } from '../../../shared/cluster/facts/query.ts';
import type { HostFacts } from '../../../shared/model/facts.ts';
import type { HostView, Observed } from '../../../shared/model/observed.ts';
import type { HostLayout } from '../../../shared/model/host-layout.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';
import type { ClusterSpec, NodeSpec } from '../../../shared/spec/cluster-spec.ts';
import { etcdClientPkiOf, etcdServerFilesOf } from '../../../shared/operations/planner/etcd.ts';
import { etcdOwnStatusQuery } from '../../../shared/cluster/health/etcd-leader.ts';
import { etcdMembersQuery } from '../../../shared/cluster/health/etcd-members.ts';
import { apiPort, resolveNode } from '../../../shared/spec/resolve.ts';
import { concurrently } from '../util/concurrently.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { look } from '../node/command-verbs.ts';
import type { Results } from '../node/ask.ts';
import { probeWith } from '../node/facts.ts';
import type { Node } from '../node/node.ts';
import { read, run } from '../node/verbs.ts';
import { quickKubectl } from './health/kubernetes.ts';
import { ownQueryOf, probeQueryOf } from './survey/survey.ts';

/** The facts of the hosts, and the state of the cluster on them. */
export interface Observation {
  /** For every host that was reached, by its name in the spec. */
  readonly facts: Map<string, HostFacts>;
  readonly observed: Observed;
}

/** The time limit for a program on a master, in seconds. */
const PATIENCE = 10;

/**
 * Probes the hosts of a spec and asks for the cluster's state at the same time. Every etcd member and every API server is asked
 * directly on its own master. Changes nothing and does not wait: members that do not answer are reported as such.
 * @throws {ProblemError} as `Node.ask`
 */
export const observeCluster = (spec: ClusterSpec, fleet: Fleet, signal: AbortSignal): Promise<Observation> =>
  lookWith(spec, fleet, () => ({ addresses: [] }), signal);

/**
 * The same, with the facts that only the checks need. These take time: a host waits a second for an address that nobody has, and measures
 * its disk.
 */
export const observeForPreflight = (spec: ClusterSpec, fleet: Fleet, signal: AbortSignal): Promise<Observation> =>
  lookWith(spec, fleet, (row) => ownQueryOf(spec, row), signal);

async function lookWith(
  spec: ClusterSpec,
  fleet: Fleet,
  ownQuery: (row: NodeSpec) => Partial<FactsQuery>,
  signal: AbortSignal,
): Promise<Observation> {
  const query = probeQueryOf(spec);
  const facts = new Map<string, HostFacts>();
  const hosts = await concurrently(spec.nodes, Math.max(1, fleet.nodes.size), async (row): Promise<HostView> => {
    const node = fleet.nodes.get(row.name);
    if (node === undefined) return { host: row.name, reached: false, signs: [], completed: false, kubeadmStarted: false };
    const seen = await lookAtHost(spec, row, node, { ...query, ...ownQuery(row) }, signal);
    facts.set(row.name, seen.facts);
    return seen.view;
  });
  return { facts, observed: { at: Date.now(), hosts } };
}

async function lookAtHost(
  spec: ClusterSpec,
  row: NodeSpec,
  node: Node,
  query: FactsQuery,
  signal: AbortSignal,
): Promise<{ facts: HostFacts; view: HostView }> {
  const { master, nodeAddress, storage } = resolveNode(spec, row);
  const { layout } = node;
  const members = [...new Set([...leftoverPaths, `${storage.etcd}/member`])];
  const paths = [...new Set([...query.paths, ...members, barqueFiles.completed, layout.etcdutl])];
  const probed = master
    ? await probeWith(node, { ...query, paths }, [look('kubeadm'), ...questionsFor(spec, layout, nodeAddress)], signal)
    : await probeWith(node, { ...query, paths }, [look('kubeadm')], signal);
  const { facts, answers } = probed;
  const [kubeadm, ...asked] = answers;
  return {
    facts,
    view: {
      host: row.name,
      reached: true,
      ...(facts.cluster !== undefined && { mark: facts.cluster }),
      signs: members.filter((path) => facts.present.includes(path)),
      completed: facts.present.includes(barqueFiles.completed),
      kubeadmStarted: kubeadm.state !== 'none',
      machineId: facts.machineId,
      ...(asked.length !== 0 && masterView(spec, layout, asked)),
    },
  };
}

type Answers = Results<ReturnType<typeof questionsFor>>;

/** The answers of a master's own etcd member and API server. */
function masterView(
  spec: ClusterSpec,
  layout: HostLayout,
  [status, list, api, ...certificates]: Answers,
): Pick<HostView, 'etcd' | 'api' | 'expired'> {
  const etcd = etcdViewOf(status.output, list.output);
  const expired = servingCertificates(spec, layout).filter((_, i) => hasExpired(certificates[i]));
  return { api: apiViewOf(api), ...(etcd && { etcd }), ...(expired.length > 0 && { expired }) };
}

/** The certificates of an API server and of an etcd member. */
const servingCertificates = (spec: ClusterSpec, layout: HostLayout) =>
  [`${layout.kubernetesPki}/apiserver.crt`, etcdServerFilesOf(spec, layout).certificate] as const;
/** In bytes; a certificate has a few thousand. */
const LARGEST = 64 * 1024;

/**
 * Whether a certificate has expired or is not valid yet, by this computer's clock; false for anything that is not a certificate.
 */
function hasExpired(pem: Buffer | undefined): boolean {
  if (pem === undefined) return false;
  try {
    return Date.parse(new X509Certificate(pem).validTo) < Date.now();
  } catch {
    return false;
  }
}

const questionsFor = (spec: ClusterSpec, layout: HostLayout, nodeAddress: string) => {
  const pki = etcdClientPkiOf(spec, layout);
  const { etcdctl } = layout;
  const [server, member] = servingCertificates(spec, layout);
  return [
    run(PATIENCE, [etcdctl, ...etcdOwnStatusQuery(pki)]),
    run(PATIENCE, [etcdctl, ...etcdMembersQuery(pki)]),
    // well beyond what its two requests wait for an API server that hangs
    run(2 * PATIENCE, quickKubectl(layout, '--server', `https://${nodeAddress}:${apiPort(spec)}`, ...clusterQuery)),
    read(server, LARGEST),
    read(member, LARGEST),
  ] as const;
};
