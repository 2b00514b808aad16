// Puts a deployed cluster into the terms of `assessHealth`, and adds what its record, spec and baselines show.
import { chooseLineage, describeLineages, findMemberList, listLineages, listServedData } from '../cluster/etcd-lineage.ts';
import { allOf, type Answer } from '../cluster/health-report.ts';
import { isLeftBehind } from '../cluster/left-behind.ts';
import type { ClusterRecord } from '../cluster/record.ts';
import { deriveClusterState, wipedHosts, withoutControlPlanes } from '../cluster/state.ts';
import { type ClusterStatus, endpointHostStatuses, isWorking, deriveDisplayState } from '../cluster/status.ts';
import { resolveEndpoint } from '../components/chosen.ts';
import type { EtcdMember, HostView, KubeNode, Observed } from '../model/observed.ts';
import { hostText } from '../model/host-text.ts';
import { barqueFiles } from '../model/layout.ts';
import { type Problem, problem } from '../problems/problem.ts';
import { canAutoRenew } from '../spec/auto-renewal.ts';
import { minor } from '../templates/kubeadm.ts';
import { describeAddOns, dnsHosts, hasReplacedCni } from './add-ons.ts';
import { accountKeyFindings, assessComponents, diagnoseEtcdDamage } from './control-plane.ts';
import { advice, critical, type Diagnosis, unknown, warning, when } from './diagnosis.ts';
import { describeCertificates, describeUnits, detectDrift, logEvidence } from './drift.ts';
import { missingAddressFindings, describeMounts, hostFindings, refusesSwap, swapSources } from './host.ts';
import { imageFindings } from './images.ts';
import { returnedMasterFindings } from './lost-quorum.ts';
import { dataDirectories, type ExaminedNode, isActive } from './inspection.ts';
import { endpointHostFindings, type MovedHost, movedHostFindings, onHost } from './nodes.ts';
import { podStartFindings } from './new-pods/node.ts';
import { type NotProbed, notProbedFindings } from './not-probed.ts';
import { type Comparison, outdatedFindings } from './outdated/findings.ts';
import { hostPathFindings, type PathResults, podPathFindings, unresponsiveFindings } from './paths/findings.ts';
import { type ControlPlane, type Cuts, type MasterComponentHealth, componentsWithout } from './redundancy.ts';
import { findDnsPlace, type PodConfigAnswers, podConfigFindings, startTimes } from './restart/cluster.ts';
import { restartFindings } from './restart/host.ts';
import { assessHealth, type Health } from './assess.ts';
import { checkCertificates, listMissingMounts } from './common-host.ts';
import type { ApiEvidence, Components, Evidence, HostEvidence, Member } from './evidence.ts';
import type { EtcdDamage } from './problems/cluster.ts';
import { etcdUnitOrPod } from './tracked.ts';
import { isPodNotReady } from './workloads.ts';
import { awaitsMemberMove, etcdNodes, hasSinglePoint, isControlPlane } from '../spec/roles.ts';
import type { NodeIdentity } from '../model/identity.ts';

/** Everything that was just observed of a deployed cluster. */
export interface Examination extends ApiEvidence {
  /** The workspace's uid. */
  readonly cluster: string;
  readonly status: ClusterStatus;
  readonly record: ClusterRecord;
  readonly observed: Observed;
  /** The joined nodes that could be inspected. */
  readonly nodes: readonly ExaminedNode[];
  /** Whether a master reached the API through the endpoint; undefined if none could try. */
  readonly endpointAnswers: boolean | undefined;
  /** Absent for simulated hosts, which have no network. */
  readonly paths?: PathResults | undefined;
  readonly podConfigs?: PodConfigAnswers | undefined;
  /** The comparison with what Barque would write today. */
  readonly comparison?: Comparison | undefined;
  /** The nodes that were found at a new IP address. */
  readonly moved?: readonly MovedHost[];
  /** What is said about each unfinished operation. It is advice, because the run that continues it checks the health too. */
  readonly unfinished?: readonly Problem[];
  /** Says that the masters have a newer record than `record`. */
  readonly stale?: Problem | undefined;
}

export interface Assessment extends Health {
  /** The health of each node's components, by node name. */
  readonly components: ReadonlyMap<string, Components>;
}

// finding categories, by their stored ids
const availability = 'works';
const maintenance = 'upkeep';

export function assessDeployed(examination: Examination): Assessment {
  const evidence = describeDeployed(examination);
  const health = assessHealth(evidence);
  const notCompared = examination.comparison?.notCompared;
  return {
    ...health,
    components: new Map(evidence.abnormality ? [] : evidence.componentsByHost),
    report: { ...health.report, ...(notCompared && { notCompared: [...notCompared] }) },
  };
}

function findAbnormality(examination: Examination, diverged: string | undefined): Diagnosis[] | undefined {
  const { status, record, observed, moved, nodes } = examination;
  const state = deriveDisplayState(status);
  const isSplitBrain = state === 'split' && !diverged;
  if (state !== 'shut-down' && state !== 'locked-out' && state !== 'foreign' && !isSplitBrain) return undefined;
  return [
    ...(isSplitBrain ? returnedMasterFindings(observed, record) : []),
    critical(availability, problem('health.cluster-state', { state })),
    ...(isSplitBrain ? lineageFindings(examination) : []),
    // a cluster is often shut down to be relocated, and then does not start with its new IP addresses
    ...movedHostFindings(moved, record),
    ...nodes.flatMap((one) => missingAddressFindings(one).map((found) => onHost(one.node.name, found))),
  ];
}

/** The single master whose etcd data the record shows not to be the cluster's, while the other masters still form the cluster. */
function findDivergedMaster({ cluster, status, record, observed }: Examination): string | undefined {
  if (status.state.kind !== 'split') return undefined;
  const data = listServedData(observed);
  const { hosts: current = [] } = chooseLineage(listLineages(data), record.seen) ?? {};
  const [only, ...more] = data.map(({ host }) => host).filter((host) => !current.includes(host));
  if (current.length < 2 || more.length > 0) return undefined;
  const others = withoutControlPlanes(observed, (host) => host === only);
  return isWorking(deriveClusterState(cluster, record, others)) ? only : undefined;
}

function lineageFindings({ record, observed }: Examination): Diagnosis[] {
  const lineages = listLineages(listServedData(observed));
  return when(lineages.length > 1, () =>
    critical(availability, problem('health.etcd-lineages', describeLineages(lineages, record.seen))),
  );
}

const withoutControlPlane = (view: HostView): HostView => ({ ...view, etcd: undefined, api: undefined });

function describeDeployed(examination: Examination): Evidence & { readonly componentsByHost: ReadonlyMap<string, Components> } {
  const { status, record, workloads, podConfigs, comparison, unfinished = [] } = examination;
  const { spec } = record;
  const diverged = findDivergedMaster(examination);
  const views = examination.observed.hosts.filter(({ host }) => host !== diverged);
  const examined = examination.nodes.map((one) =>
    one.node.name === diverged ? { ...one, view: withoutControlPlane(one.view) } : one,
  );
  // excludes wiped hosts: those with neither Barque's cluster marker nor any file of a Kubernetes node
  const nodes = examined.filter(({ view: { mark: marker, signs: nodeFiles } }) => marker !== undefined || nodeFiles.length > 0);
  const [nodeObjects] = views.flatMap(({ api }) => (api?.kind === 'answers' ? [api.nodes] : []));
  const objects = new Map(nodeObjects?.map((object) => [object.name, object]));
  const hasOwnCni = !hasReplacedCni({ spec, nodes });
  const described = nodes.map((one) => [one, describeNode(examination, one, hasOwnCni)] as const);
  const componentsByHost = new Map(described.map(([, { name, components }]) => [name, components]));
  const names = new Map(record.nodes.map(({ hostname, name }) => [hostname, name]));
  const stopped = new Set(
    nodes.filter(({ node, inspection }) => !isActive(inspection, node.layout.kubeletUnit)).map(({ node }) => node.hostname),
  );
  const readyNodes = new Map(
    [...objects.values()].flatMap(({ name, ready }) => (ready && !stopped.has(name) ? [[name, names.get(name) ?? name]] : [])),
  );
  const addOns = { spec, workloads, nodes, readyNodes };
  const { findings: ofAddOns, ...pods } = describeAddOns(addOns);
  const etcdMembers = findMemberList({ hosts: views });
  const controlPlane = record.nodes.filter((node) => isControlPlane(node) && node.joined);
  const masters = controlPlane.filter(({ master }) => master);
  const dns = dnsHosts(addOns);
  // a master's kubelet talks only to the local API server; if that is down, the node's pods leave their Services in a minute
  const isKubeletOffline = (host: string) => minor(spec) >= 33 && componentsByHost.get(host)?.get('kube-apiserver') === 'no';
  const plane: ControlPlane = {
    masters: controlPlane.map((node) =>
      assessMaster(examination, node, componentsByHost.get(node.name), objects.get(node.hostname)),
    ),
    cuts: listCuts(examination),
    voters: etcdMembers?.filter(({ learner }) => !learner).length ?? etcdNodes({ nodes: controlPlane }).length,
    dns: typeof dns === 'string' ? dns : dns.filter((host) => !isKubeletOffline(host)),
  };
  const hosts = described.map(([one, host]) => {
    if (isLeftBehind(record, one.node)) return leftBehind(one, host);
    if (host.name === diverged) return withEtcdDamage(one, host, 'diverged', plane);
    // an unmounted disk looks like lost data
    if (listMissingMounts(host.dataDirectories, host.mounts).length > 0) return host;
    return withEtcdDamage(one, host, diagnoseEtcdDamage(one, isWorking(status.state) ? etcdMembers : undefined), plane);
  });
  const untainted = spec.nodes.filter(({ taints }) => taints.every(({ effect }) => effect === 'PreferNoSchedule'));
  // an unfinished restore has stopped etcd itself, and is continued instead
  const isRestoring = unfinished.some(({ params }) => params['change'] === 'data');
  return {
    ...examination,
    ...pods,
    members: listMembers(examination, new Set(componentsByHost.keys())),
    hosts,
    componentsByHost,
    masters: masters.map(({ name }) => name),
    nodeNames: record.nodes.filter(({ joined }) => joined).map(({ name }) => name),
    nodeObjects,
    readyNodes,
    plane,
    hasNoQuorum: status.state.kind === 'unresponsive' && !views.some(({ etcd }) => etcd?.hasLeader) && !isRestoring,
    endpoints: [{ address: spec.endpoint.address, holders: status.vip?.holders ?? [] }],
    deadEndpoints: when(isEndpointDown(examination), () => ({ address: `${spec.endpoint.address}:${spec.endpoint.port}` })),
    meantForPods: new Set(untainted.flatMap(({ name, roles }) => (roles.includes('worker') ? [name] : []))),
    hasOwnElection: /leader-?elect/i.test(JSON.stringify(spec.merge.kubeadm)),
    findings: [
      ...movedHostFindings(examination.moved, record),
      ...strangerFindings(record, etcdMembers ?? []),
      ...ofAddOns,
      ...podConfigFindings(addOns, podConfigs),
      ...accountKeyFindings(nodes),
      ...nodes.filter(({ node }) => readyNodes.has(node.hostname)).flatMap((one) => podStartFindings(one, hasOwnCni)),
      ...imageFindings(nodes, workloads),
      ...pathFindings(examination, nodes, readyNodes),
      ...endpointHostFindings(status),
      ...maintenanceFindings(examination, nodes),
      ...(comparison ? outdatedFindings(comparison) : []),
      ...when(
        examined.some(({ inspection }) => inspection.isRotatingCa),
        () => advice(maintenance, problem('health.authority-rotating', {})),
      ),
    ],
    abnormality: findAbnormality(examination, diverged),
    unfinished: unfinished.map((one) => (one.code === 'restore.pending' ? warning : advice)(maintenance, one)),
  };
}

function describeNode({ status, workloads, podConfigs }: Examination, examined: ExaminedNode, hasOwnCni: boolean): HostEvidence {
  const { spec, node, inspection } = examined;
  const startOf = startTimes(examined, workloads);
  const drift = detectDrift(examined, startOf).filter(({ fix }) => hasOwnCni || fix?.kind !== 'file' || fix.file.kind !== 'cni');
  const certificates = describeCertificates(examined);
  const faulty = [...drift, ...checkCertificates({ certificates, facts: node.facts }, status.at)].flatMap(({ fix }) =>
    fix?.kind === 'file' && fix.reason !== 'edited' ? [fix.file.path] : [],
  );
  const context = { startOf, dns: findDnsPlace(examined, workloads, podConfigs), hasOwnCni };
  return {
    name: node.name,
    master: node.master,
    facts: node.facts,
    dataDirectories: dataDirectories(node),
    otherDirectories: [barqueFiles.config, barqueFiles.state],
    mounts: describeMounts(examined),
    swapSources: refusesSwap(examined) ? swapSources(examined) : [],
    units: describeUnits(examined),
    certificates,
    components: assessComponents(examined, new Set(faulty), (pod) => isPodNotReady(workloads, pod)),
    etcdUnitOrPod: etcdUnitOrPod(spec, node.layout),
    errorsOf: (unitOrPod) => logEvidence(inspection, unitOrPod),
    findings: [...hostFindings(examined), ...drift, ...restartFindings(examined, context)],
  };
}

/** The other faults of a master that a move has left behind end with its own move. */
const leftBehind = (examined: ExaminedNode, host: HostEvidence): HostEvidence => ({
  ...host,
  dataDirectories: [],
  otherDirectories: [],
  swapSources: [],
  units: [],
  certificates: [],
  components: new Map(),
  findings: missingAddressFindings(examined),
});

function withEtcdDamage(
  { spec, node }: ExaminedNode,
  host: HostEvidence,
  how: EtcdDamage | undefined,
  plane: ControlPlane,
): HostEvidence {
  if (how === undefined) return host;
  const canRebuild =
    how === 'learner'
      ? plane.masters.some((other) => other.host !== host.name && other.votes === 'yes')
      : componentsWithout(plane, [host.name]).quorum === 'yes';
  const damaged = critical('redundancy', problem('health.etcd-member-damaged', { how, quorum: canRebuild ? 'kept' : 'lost' }), {
    blocksReboot: true,
    ...(canRebuild && { fix: { kind: 'etcd-member', how } }),
    // a restore needs the etcd manifest in place, and a kubelet would start the member without data
    ...(!canRebuild && how !== 'learner' && spec.etcd.topology === 'stacked' && { blocksRestart: true }),
  });
  // starting an etcd member without its data does not help, and may bootstrap a new cluster
  const units = host.units.map((unit) => ({ ...unit, staysStopped: how !== 'learner' && unit.name === node.layout.etcdUnit }));
  return { ...host, units, findings: [damaged, ...host.findings] };
}

/** The etcd members that are not nodes of this cluster. */
const strangerFindings = ({ nodes }: ClusterRecord, members: readonly EtcdMember[]): Diagnosis[] =>
  members
    .filter(({ peerAddresses }) => !nodes.some(({ nodeAddress }) => peerAddresses.includes(nodeAddress)))
    .map(({ id, name, peerAddresses }) =>
      warning(
        'redundancy',
        problem('health.etcd-stranger', { id, member: hostText(100).parse(name || peerAddresses.join(' ')) }),
      ),
    );

function listCuts({ record, status, paths }: Examination): Cuts {
  const { vip, isNodeLocal } = resolveEndpoint(record.spec.endpoint);
  const workers = new Set(record.nodes.filter(({ master }) => !master).map(({ name }) => name));
  const failed = paths?.hosts ?? [];
  return {
    peers: failed.filter(({ kind }) => kind === 'etcd-peer'),
    clients: failed.filter(({ kind, from }) => kind === 'api' && workers.has(from)),
    through: vip === undefined ? (isNodeLocal ? 'any-master' : 'balancer') : { holders: status.vip?.holders ?? [] },
  };
}

/** The paths that are broken, and the probes of the nodes that could not run. */
function pathFindings(
  { record, paths, endpointAnswers }: Examination,
  nodes: readonly ExaminedNode[],
  readyNodes: ReadonlyMap<string, string>,
): Diagnosis[] {
  const skipped = nodes.flatMap(({ inspection }) => inspection.notProbed ?? []);
  if (paths === undefined) return notProbedFindings(skipped);
  const workers = new Set(record.spec.nodes.filter(({ roles }) => roles.includes('worker')).map(({ name }) => name));
  const withoutPod = nodes
    .filter(
      ({ node, inspection }) => workers.has(node.name) && readyNodes.has(node.hostname) && inspection.sandboxes?.length === 0,
    )
    .map(({ node }): NotProbed => ({ probe: 'pod-paths', reason: 'no-pod', host: node.name }));
  return [
    ...hostPathFindings(paths.hosts, endpointAnswers === true),
    ...unresponsiveFindings(paths.hosts),
    ...podPathFindings(paths, nodes),
    ...notProbedFindings([...skipped, ...paths.notProbed, ...withoutPod]),
  ];
}

function assessMaster(
  { record, status }: Examination,
  { name: host, master, etcd }: NodeIdentity,
  componentHealth: Components | undefined,
  object: KubeNode | undefined,
): MasterComponentHealth {
  const { pods = [], virtualService } = resolveEndpoint(record.spec.endpoint);
  const isWiped = wipedHosts(status.state).includes(host);
  const healthOf = (component: string): Answer =>
    componentHealth ? (componentHealth.get(component) ?? 'no') : object?.ready === false || isWiped ? 'no' : 'unknown';
  const inPools = endpointHostStatuses(status).map(({ state, pool }): Answer =>
    state === 'unknown' ? state : pool.includes(host) ? 'yes' : 'no',
  );
  const inPool = inPools.includes('yes') ? 'yes' : inPools.includes('unknown') ? 'unknown' : 'no';
  const forwarder = pods.find(({ forwards }) => forwards);
  const votes = etcd ? healthOf('etcd') : 'no'; // its member counts towards quorum
  if (!master)
    return { host, votes, apiServer: 'no', scheduler: 'no', controllerManager: 'no', takesTraffic: 'no', forwards: 'no' };
  return {
    host,
    votes,
    apiServer: healthOf('kube-apiserver'),
    scheduler: healthOf('kube-scheduler'),
    controllerManager: healthOf('kube-controller-manager'),
    takesTraffic: virtualService ? inPool : allOf(pods.filter(({ holdsVip }) => holdsVip).map(({ name }) => healthOf(name))),
    forwards: forwarder ? healthOf(forwarder.name) : 'no',
  };
}

/** @param withFiles the inspected hosts that are not wiped */
function listMembers({ status, record, nodes, moved = [] }: Examination, withFiles: ReadonlySet<string>): Member[] {
  const identities = new Map(record.nodes.map((identity) => [identity.name, identity]));
  const inspected = new Set(nodes.map(({ node }) => node.name));
  const presenceOf = (name: string, isReached: boolean): Member['presence'] => {
    if (identities.get(name)?.joined !== true) return 'not-joined';
    if (moved.some(({ host }) => host === name)) return 'moved';
    if (!isReached) return 'unreachable';
    if (!inspected.has(name)) return 'unusable';
    return withFiles.has(name) ? 'inspected' : 'emptied';
  };
  return status.hosts.map(({ name, reached }) => {
    const { hostname, nodeAddress } = identities.get(name) ?? {};
    return { name, hostname, nodeAddress, presence: presenceOf(name, reached) };
  });
}

/** If no host holds the VIP and the API still answers there, another device has that address. */
const isEndpointDown = ({ status, endpointAnswers }: Examination): boolean =>
  endpointAnswers === false ||
  (status.vip?.holders.length === 0 &&
    status.hosts.every(({ reached }) => reached) &&
    endpointHostStatuses(status).every(({ state }) => state !== 'unknown'));

function maintenanceFindings(
  { status: { scheduled, condition }, record: { spec, nodes: recorded } }: Examination,
  nodes: readonly ExaminedNode[],
): Diagnosis[] {
  const hosts = nodes.filter(({ inspection }) => inspection.baseline === undefined).map(({ node }) => node.name);
  const obstacles = canAutoRenew(spec.kubernetes.version, spec.certificates.validity.leaves) ? [] : ['version'];
  const backupsUnknownOn = nodes.filter(({ node }) => scheduled?.unknown?.includes(node.name));
  const { balancer = '' } = resolveEndpoint(spec.endpoint);
  const isRedundant = !hasSinglePoint(recorded.filter(({ joined }) => joined));
  const toMove = nodes.filter(({ node }) => awaitsMemberMove(spec, node)).map(({ node }) => node.name);
  return [
    ...when(isRedundant && balancer !== '', () => advice('redundancy', problem('health.balancer-unseen', { address: balancer }))),
    ...when(condition?.kind === 'upgrade-paused', () =>
      advice(maintenance, problem('health.cluster-state', { state: 'upgrade-paused' })),
    ),
    ...backupsUnknownOn.map(({ node }) =>
      unknown(maintenance, problem('health.not-observed', { what: barqueFiles.backups }, { host: node.name })),
    ),
    ...when(toMove.length > 0, () => advice(maintenance, problem('etcd.move-pending', { hosts: toMove }))),
    ...when(!spec.backup, () => advice(maintenance, problem('health.backups-off', {}))),
    ...when(spec.certificates.autoRenew !== true, () => advice(maintenance, problem('health.renewal-off', { obstacles }))),
    ...when(hosts.length > 0, () => advice(maintenance, problem('drift.no-baseline', { hosts: hosts.slice(0, 20) }))),
  ];
}
