import { X509Certificate } from 'node:crypto';
import { parseApiView, clusterQuery } from '../../../shared/cluster/api-view.ts';
import { parseEtcdView } from '../../../shared/cluster/etcd-view.ts';
import { residualClusterPaths } from '../../../shared/preflight/leftovers.ts';
import { listAddresses } from '../../../shared/cluster/facts/addresses.ts';
import type { FactsQuery } from '../../../shared/cluster/facts/query.ts';
import type { HostFacts } from '../../../shared/model/facts.ts';
import type { HostView, Observed } from '../../../shared/model/observed.ts';
import type { HostLayout } from '../../../shared/model/host-layout.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';
import type { ClusterSpec, NodeSpec } from '../../../shared/spec/cluster-spec.ts';
import { etcdClientPki, etcdServerFiles } from '../../../shared/operations/planner/etcd.ts';
import { etcdOwnStatusQuery } from '../../../shared/cluster/health/etcd-leader.ts';
import { etcdMembersQuery } from '../../../shared/cluster/health/etcd-members.ts';
import { apiPort, resolveNode } from '../../../shared/spec/resolve.ts';
import { concurrently } from '../util/concurrently.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { queryCommand } from '../node/command-verbs.ts';
import { probeWith } from '../node/facts.ts';
import type { Node } from '../node/node.ts';
import { read, run } from '../node/verbs.ts';
import { quickKubectl } from './health/kubernetes.ts';
import { buildNodeFactsQuery, buildSpecFactsQuery } from './survey/survey.ts';
import { etcdBalancerFiles } from '../../../shared/components/etcd-balancer/balancer.ts';

/** The facts of the hosts, and the state of the cluster on them. */
export interface Observation {
  /** For every host that was reached, by its name in the spec. */
  readonly facts: Map<string, HostFacts>;
  readonly observed: Observed;
}

/** The timeout for a command on a master. */
const TIMEOUT_SECONDS = 10;

/**
 * Probes the hosts of a spec and queries the cluster's state in the same round trip. Every etcd member and API server is queried
 * directly on its own host. Changes nothing and does not wait: unresponsive members are reported as such.
 * @throws {ProblemError} as `Node.request`
 */
export const observeCluster = (spec: ClusterSpec, fleet: Fleet, signal: AbortSignal): Promise<Observation> =>
  observeWith(spec, fleet, () => ({ addresses: [] }), signal);

/** Like `observeCluster`, with only the facts that identify a host: enough for the cluster's state, but not for a planner. */
export const identifyCluster: typeof observeCluster = (spec, fleet, signal) =>
  observeWith(spec, fleet, () => ({ addresses: [], programs: [], onlyIdentity: true }), signal);

/**
 * Like `observeCluster`, plus the facts that only preflight checks need. These are slow: a host pings the VIP, which takes a
 * second if it is unused, and benchmarks its disk.
 */
export const observeForPreflight = (spec: ClusterSpec, fleet: Fleet, signal: AbortSignal): Promise<Observation> =>
  observeWith(spec, fleet, (nodeSpec) => buildNodeFactsQuery(spec, nodeSpec), signal);

/**
 * Like `observeForPreflight`, for a deployed cluster. Its VIP is probed only if no node holds it: preflight ignores the result
 * otherwise, and the probe takes a second on a host without ping, or if ICMP is dropped.
 */
export async function observeDeployedForPreflight(spec: ClusterSpec, fleet: Fleet, signal: AbortSignal): Promise<Observation> {
  const observation = await observeWith(
    spec,
    fleet,
    (nodeSpec) => ({ ...buildNodeFactsQuery(spec, nodeSpec), addresses: [] }),
    signal,
  );
  const held = new Set([...observation.facts.values()].flatMap(listAddresses));
  const isVipHeld = buildSpecFactsQuery(spec).addresses.every((address) => held.has(address));
  return isVipHeld ? observation : observeForPreflight(spec, fleet, signal);
}

async function observeWith(
  spec: ClusterSpec,
  fleet: Fleet,
  nodeQuery: (nodeSpec: NodeSpec) => Partial<FactsQuery>,
  signal: AbortSignal,
): Promise<Observation> {
  const query = buildSpecFactsQuery(spec);
  const facts = new Map<string, HostFacts>();
  const hosts = await concurrently(spec.nodes, Math.max(1, fleet.nodes.size), async (nodeSpec): Promise<HostView> => {
    const node = fleet.nodes.get(nodeSpec.name);
    // `signs` lists the files of a Kubernetes installation that exist on the host
    if (node === undefined) return { host: nodeSpec.name, reached: false, signs: [], completed: false, kubeadmStarted: false };
    const result = await observeHost(spec, nodeSpec, node, { ...query, ...nodeQuery(nodeSpec) }, signal);
    facts.set(nodeSpec.name, result.facts);
    return result.view;
  });
  return { facts, observed: { at: Date.now(), hosts } };
}

async function observeHost(
  spec: ClusterSpec,
  nodeSpec: NodeSpec,
  node: Node,
  query: FactsQuery,
  signal: AbortSignal,
): Promise<{ facts: HostFacts; view: HostView }> {
  const { master, etcd, nodeAddress, storage } = resolveNode(spec, nodeSpec);
  const { layout } = node;
  const installationPaths = [...new Set([...residualClusterPaths, `${storage.etcd}/member`])];
  const paths = [
    ...new Set([
      ...query.paths,
      ...installationPaths,
      barqueFiles.completed,
      layout.etcdutl,
      ...(master && !etcd ? [etcdBalancerFiles.pod] : []),
    ]),
  ];
  const [started, ofEtcd] = [queryCommand('kubeadm'), etcdRequests(spec, layout)];
  // a master that the spec gives no member may still have one
  const requests = master
    ? ([started, ...ofEtcd, ...apiRequests(spec, layout, nodeAddress)] as const)
    : etcd
      ? ([started, ...ofEtcd] as const)
      : ([started] as const);
  const { facts, answers } = await probeWith(node, { ...query, paths }, requests, signal);
  const [kubeadm, status, list, memberCertificate, api, apiCertificate] = answers;
  // the load balancer answers with some other host's member
  const isBalanced = facts.present.includes(etcdBalancerFiles.pod);
  const member = status && list && !isBalanced ? parseEtcdView(status.output, list.output) : undefined;
  const expired = [
    ...(hasExpired(apiCertificate) ? [apiServerCertificate(layout)] : []),
    ...(hasExpired(memberCertificate) ? [etcdServerFiles(spec, layout).certificate] : []),
  ];
  return {
    facts,
    view: {
      host: nodeSpec.name,
      reached: true,
      ...(facts.cluster !== undefined && { mark: facts.cluster }), // the cluster uid in the host's marker file
      signs: installationPaths.filter((path) => facts.present.includes(path)),
      completed: facts.present.includes(barqueFiles.completed), // the host has the marker of a finished deployment
      kubeadmStarted: kubeadm.state !== 'none',
      machineId: facts.machineId,
      ...(api && { api: parseApiView(api) }),
      ...(member && { etcd: member }),
      ...(expired.length > 0 && { expired }),
    },
  };
}

const apiServerCertificate = ({ kubernetesPki }: HostLayout): string => `${kubernetesPki}/apiserver.crt`;

/** A certificate has only a few thousand bytes. */
const MAX_CERTIFICATE_BYTES = 64 * 1024;

/** Whether a certificate has expired by the clock of the operator's machine; false for anything that is not a certificate. */
function hasExpired(pem: Buffer | undefined): boolean {
  if (pem === undefined) return false;
  try {
    return Date.parse(new X509Certificate(pem).validTo) < Date.now();
  } catch {
    return false;
  }
}

const etcdRequests = (spec: ClusterSpec, layout: HostLayout) => {
  const pki = etcdClientPki(spec, layout);
  return [
    run(TIMEOUT_SECONDS, [layout.etcdctl, ...etcdOwnStatusQuery(pki)]),
    run(TIMEOUT_SECONDS, [layout.etcdctl, ...etcdMembersQuery(pki)]),
    read(etcdServerFiles(spec, layout).certificate, MAX_CERTIFICATE_BYTES),
  ] as const;
};

const apiRequests = (spec: ClusterSpec, layout: HostLayout, nodeAddress: string) =>
  [
    // well above the request timeouts of kubectl's two requests to a hanging API server
    run(2 * TIMEOUT_SECONDS, quickKubectl(layout, '--server', `https://${nodeAddress}:${apiPort(spec)}`, ...clusterQuery)),
    read(apiServerCertificate(layout), MAX_CERTIFICATE_BYTES),
  ] as const;
