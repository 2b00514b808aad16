import { kubeletUnit } from '../../../shared/adopt/layout.ts';
import {
  type ApiObjects,
  apiVersionOf,
  isMaster,
  type DiscoveredCluster,
  type ObservedHost,
  withoutForeignEtcd,
} from '../../../shared/adopt/observed.ts';
import { installerOf } from '../../../shared/adopt/probe.ts';
import type { Refusal } from '../../../shared/adopt/problems/refusals.ts';
import type { AdoptedHost, AdoptedRecord } from '../../../shared/adopt/stored.ts';
import { address as ipv4 } from '../../../shared/model/scalars.ts';
import { limits } from '../../../shared/model/limits.ts';
import { type Problem, problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { nodeSpec } from '../../../shared/spec/cluster-spec.ts';
import { type ConnectOptions, createHostConnector, type Fleet } from '../hosts/fleet.ts';
import type { Node } from '../node/node.ts';
import { concurrently } from '../util/concurrently.ts';
import { inspectHost } from './inspect-host.ts';
import { queryObjects } from './objects.ts';

/** The connections to the hosts of an adopted cluster. */
export interface AdoptedConnection {
  /**
   * Inspects the known hosts, and those that they name. Changes nothing on them.
   * @throws {ProblemError} if no master was reached; at the first contact also `adopt.not-kubeadm`, `adopt.own-cluster`
   */
  readonly observe: (signal: AbortSignal) => Promise<DiscoveredCluster>;
  /** Connects to one host, and to no other. @throws {ProblemError} `ssh.*`, `root.*` */
  readonly open: (entry: AdoptedHost, signal: AbortSignal) => Promise<Node>;
  /** The record, with what the latest observation has found. */
  readonly record: () => AdoptedRecord;
  readonly nodeOf: (host: ObservedHost) => Node;
  /** The hosts of the latest observation, by their names in it. */
  readonly fleet: Fleet;
}

/** One sshd may forward all connections, and drops them once ten are unauthenticated. */
const parallelHosts = 8;
const oldestMinor = 20;
const keyOf = ({ address, port }: AdoptedHost): string => `${address}:${port}`;

/** @param failures for one who polls: the hosts that are not to be tried now, with why they failed. A broken connection to any other is opened again. */
export function connectAdopted(
  stored: AdoptedRecord,
  options: ConnectOptions,
  failures?: ReadonlyMap<string, readonly Problem[]>,
): AdoptedConnection {
  let record = stored;
  const connector = createHostConnector({ access: record.access, storage: {}, nodes: [] }, options);
  const nodes = new Map<string, Node>();
  const namedNodes = new Map<string, Node>();
  let unreachableProblems: readonly Problem[] = [];
  // a host's name is known only after the login, and the runner finds a lost host by the name in its problem
  const nodeOf = ({ entry, layout }: ObservedHost): Node => {
    const node = nodes.get(keyOf(entry));
    if (!node) throw new Error(`no connection to host ${entry.name}`);
    const rename = (error: unknown): never => {
      if (error instanceof ProblemError)
        throwAll(error.problems.map((one) => (one.host === node.host ? { ...one, host: entry.name } : one)));
      throw error;
    };
    return { ...node, host: entry.name, layout, request: (requests, signal) => node.request(requests, signal).catch(rename) };
  };
  const open = async (entry: AdoptedHost, signal: AbortSignal): Promise<Node> => {
    const { address, port, access } = entry;
    throwAll(failures?.get(entry.name) ?? []);
    const known = nodes.get(keyOf(entry));
    if (known && failures) await connector.reconnect(known.host, signal);
    if (known) return known;
    // the connector knows hosts by name, and a cluster may report one name twice
    const name = [...nodes.values()].some(({ host }) => host === entry.name) ? keyOf(entry) : entry.name;
    const spec = { ...nodeSpec.parse({ name: 'host', address, port, roles: ['worker'] }), name, access };
    const node = await connector.open(spec, signal);
    nodes.set(keyOf(entry), node);
    return node;
  };
  const inspect = async (entry: AdoptedHost, signal: AbortSignal): Promise<ObservedHost> =>
    inspectHost(await open(entry, signal), entry, signal);

  const observe = async (signal: AbortSignal): Promise<DiscoveredCluster> => {
    const inspected: ObservedHost[] = [];
    let hosts: ObservedHost[] = [];
    const unreachable: { entry: AdoptedHost; problems: readonly Problem[] }[] = [];
    let { authority } = record;
    let objects: ApiObjects | undefined;
    // a new workspace first has to accept the master that the operator named
    let pending = authority === undefined ? record.hosts.slice(0, 1) : record.hosts;
    const tried: AdoptedHost[] = [];
    while (pending.length > 0) {
      tried.push(...pending);
      const results = await concurrently(pending, parallelHosts, (entry) =>
        inspect(entry, signal).catch((error: unknown) => {
          if (!(error instanceof ProblemError)) throw error;
          return { entry, problems: error.problems };
        }),
      );
      for (const result of results) {
        if ('problems' in result) unreachable.push(result);
        else {
          authority ??= acceptFirstMaster(result);
          if (!belongsTo(authority, result)) unreachable.push({ entry: result.entry, problems: [otherCluster(result)] });
          else if (!inspected.some((known) => isSameHost(known, result))) inspected.push(result);
        }
      }
      if (authority === undefined) break;
      hosts = withoutForeignEtcd(inspected);
      objects ??= await listObjects(hosts, record.kubeSystem, nodeOf, signal);
      pending = findNewHosts(record, tried, hosts, objects).slice(0, limits.nodes - tried.length);
    }
    if (!hosts.some(isMaster)) {
      throwAll(unreachable.flatMap(({ problems }) => problems));
      throw new ProblemError(problem('adopt.not-kubeadm', { reason: 'other', detail: '' }, { host: record.hosts[0]?.name }));
    }
    // API servers that disagree do not show which data is the cluster's
    const isDisputed = hosts.some(
      ({ apiServer }) => apiServer?.ok && apiServer.uid !== undefined && apiServer.uid !== objects?.uid,
    );
    const kubeSystem = record.kubeSystem ?? (isDisputed ? undefined : objects?.uid);
    const names = new Set<string>();
    const named = hosts.map((host) => {
      const entry = describeHost(host, objects);
      // steps are told apart by their hosts' names
      const name = names.has(entry.name) ? keyOf(entry) : entry.name;
      names.add(name);
      return { ...host, entry: { ...entry, name } };
    });
    // an etcd that has started empty knows no nodes, so only the same cluster's list may drop a host
    const listed = objects?.uid === kubeSystem ? objects : undefined;
    const peers = hosts.flatMap(({ etcdPeers }) => etcdPeers);
    const remaining = unreachable.flatMap(({ entry, problems }) => {
      const addresses = [entry.address, ...entry.addresses];
      const node = objects?.nodes.find(({ address }) => addresses.includes(address));
      const hasLeft =
        listed !== undefined && !node && entry.addresses.length > 0 && !peers.some((peer) => addresses.includes(peer));
      const roles = entry.roles.length === 0 && node && listed ? rolesByApi(node.name, listed) : entry.roles;
      return hasLeft ? [] : [{ entry: { ...entry, name: node?.name ?? entry.name, roles }, problems }];
    });
    const current = named.filter(
      (host) => listed === undefined || isMaster(host) || host.etcd !== undefined || nodeFor(host, listed),
    );
    const entries = new Map([...current, ...remaining].map(({ entry }) => [keyOf(entry), entry]));
    record = { ...record, authority, kubeSystem, hosts: tried.flatMap((entry) => entries.get(keyOf(entry)) ?? []) };
    namedNodes.clear();
    for (const host of current) namedNodes.set(host.entry.name, nodeOf(host));
    unreachableProblems = remaining.flatMap(({ problems }) => problems);
    return { hosts: current, unreachable: remaining, objects, kubeSystem };
  };
  const fleet: Fleet = {
    nodes: namedNodes,
    get unreachable() {
      return unreachableProblems;
    },
    reconnect: async (name, signal) => {
      const entry = record.hosts.find((host) => host.name === name);
      const node = entry && nodes.get(keyOf(entry));
      if (node) await connector.reconnect(node.host, signal);
    },
    close: connector.close,
  };
  return { observe, open, nodeOf, record: () => record, fleet };
}

/** Returns the pin of the cluster's CA. @throws {ProblemError} `adopt.not-kubeadm`, `adopt.own-cluster` */
function acceptFirstMaster(host: ObservedHost): string {
  const where = { host: host.entry.name };
  const refusal = (reason: Refusal, detail: string) => new ProblemError(problem('adopt.not-kubeadm', { reason, detail }, where));
  const installer = installerOf(host.probe);
  if (installer === 'Barque') throw new ProblemError(problem('adopt.own-cluster', {}, where));
  if (!isMaster(host) || host.endpoint === undefined || host.authority === undefined) {
    if (!isMaster(host) && host.kubeletServer !== undefined && installer !== 'kubeasz')
      throw refusal('worker', host.kubeletServer.url);
    throw refusal(installer === undefined && !host.probe.units.has(kubeletUnit) ? 'nothing' : 'other', installer ?? '');
  }
  const version = apiVersionOf(host) || host.probe.kubeletVersion;
  if (Number(version.split('.')[1]) < oldestMinor) throw refusal('old', version);
  return host.authority;
}

/** A host that runs only etcd has no Kubernetes CA. */
const belongsTo = (authority: string, host: ObservedHost): boolean =>
  installerOf(host.probe) !== 'Barque' && (host.authority === authority || (host.authority === undefined && !isMaster(host)));

const otherCluster = ({ entry }: ObservedHost): Problem => problem('adopt.other-cluster', {}, { host: entry.name });

/** Whether two addresses led to one host. */
const isSameHost = ({ probe: one }: ObservedHost, { probe: other }: ObservedHost): boolean =>
  one.hostname === other.hostname && one.addresses.join() === other.addresses.join();

const nodeFor = ({ probe }: ObservedHost, objects: ApiObjects | undefined) =>
  objects?.nodes.find(({ address }) => probe.addresses.includes(address)) ??
  objects?.nodes.find(({ name }) => name === probe.hostname);

function describeHost(host: ObservedHost, objects: ApiObjects | undefined): AdoptedHost {
  const { entry, probe, etcd, kubeletServer } = host;
  const node = nodeFor(host, objects);
  const ownAddresses = [node?.address, ...host.etcdPeers, ...entry.addresses].filter((one) => one !== undefined);
  return {
    ...entry,
    name: node?.name ?? (entry.roles.length > 0 ? entry.name : probe.hostname),
    // without a VIP, which moves
    addresses: [...new Set(ownAddresses.filter((one) => probe.addresses.includes(one)))].slice(0, 50),
    roles: [
      ...(isMaster(host) ? (['master'] as const) : kubeletServer ? (['worker'] as const) : []),
      ...(etcd ? (['etcd'] as const) : []),
    ],
  };
}

/** The roles of a node that was never reached, by the mirror pods of the API servers; none if there are no such pods. */
function rolesByApi(node: string, { workloads: { pods } }: ApiObjects): AdoptedHost['roles'] {
  const masters = pods.filter((pod) => pod.name === `kube-apiserver-${pod.node}`).map((pod) => pod.node);
  return masters.length === 0 ? [] : [masters.includes(node) ? 'master' : 'worker'];
}

/** Asks an API server that has the recorded data, if there is one. */
async function listObjects(
  hosts: readonly ObservedHost[],
  kubeSystem: string | undefined,
  nodeOf: AdoptedConnection['nodeOf'],
  signal: AbortSignal,
) {
  const isOwn = ({ apiServer }: ObservedHost) => Number(apiServer?.ok === true && apiServer.uid === kubeSystem);
  for (const host of hosts.filter(({ apiServer }) => apiServer?.ok).sort((a, b) => isOwn(b) - isOwn(a))) {
    const objects = await queryObjects(nodeOf(host), host, signal);
    if (objects) return objects;
  }
  return undefined;
}

/** The hosts that the operator, the API or etcd names, and that were not tried yet. */
function findNewHosts(
  record: AdoptedRecord,
  tried: readonly AdoptedHost[],
  hosts: readonly ObservedHost[],
  objects: ApiObjects | undefined,
): AdoptedHost[] {
  const named = record.hosts.filter((entry) => !tried.includes(entry));
  const first = hosts.find(isMaster);
  if (named.length > 0 || first === undefined) return named;
  const known = new Set([
    ...tried.flatMap((entry) => [entry.address, ...entry.addresses]),
    ...hosts.flatMap(({ probe }) => probe.addresses),
  ]);
  const candidates = new Map([
    ...hosts.filter(isMaster).flatMap(({ etcdPeers }) => etcdPeers.map((address) => [address, address] as const)),
    ...(objects?.nodes ?? []).flatMap(({ address, name }) => (ipv4.safeParse(address).success ? [[address, name] as const] : [])),
  ]);
  const { entry, probe } = first;
  const access = entry.access ?? record.access;
  const isBehindNat = !probe.addresses.includes(entry.address);
  // if the master was reached at an address that is not its own, the others are probably reachable only through it
  const jump = isBehindNat &&
    !access.bastion && { address: entry.address, port: entry.port, user: access.user, auth: access.auth };
  const login = jump ? { access: { ...access, bastion: jump } } : entry.access && { access };
  return [...candidates]
    .filter(([address]) => !known.has(address) && !/^(0|127|169\.254)\./.test(address))
    .map(([address, name]) => ({
      name,
      address,
      port: isBehindNat ? 22 : entry.port,
      addresses: [address],
      roles: [],
      ...login,
    }));
}
