// Puts what discovery has found of an adopted cluster into the terms of `assessHealth`.
import { adviceThresholdDays } from '../cluster/advice.ts';
import { findHolders } from '../cluster/facts/addresses.ts';
import { allOf, type Answer } from '../cluster/health-report.ts';
import type { ClusterStatus } from '../cluster/status.ts';
import { critical, type Diagnosis, when } from '../health/diagnosis.ts';
import type { ApiEvidence, Components, Evidence, HostEvidence, UnitEvidence } from '../health/evidence.ts';
import { componentsWithout, type ControlPlane, type MasterComponentHealth } from '../health/redundancy.ts';
import { isPodNotReady } from '../health/workloads.ts';
import { hostText } from '../model/host-text.ts';
import { limits } from '../model/limits.ts';
import { problem } from '../problems/problem.ts';
import { checkCluster, checkHost, findOnlyEtcdServer, judgeKubeletPath, listHelpers, listPossibleMasters } from './checks.ts';
import { countEtcdMembers, findSplit, isMemberUnknown } from './etcd.ts';
import { kubeletUnit, staticPodNames } from './layout.ts';
import {
  hasEtcdLeader,
  isInUse,
  isMaster,
  isNode,
  type DiscoveredCluster,
  type ObservedHost,
  type Outcome,
  processesOf,
} from './observed.ts';

const sanitize = (text: string): string => hostText().parse(text);
const answerOf = (outcome: Outcome<object> | undefined): Answer => (outcome?.ok ? 'yes' : outcome?.isUnknown ? 'unknown' : 'no');
const yesIf = (condition: boolean): Answer => (condition ? 'yes' : 'no');
const hasKubelet = ({ probe }: ObservedHost): boolean => probe.units.get(kubeletUnit)?.isActive === true;

/** A member that could not be asked is left out: it has a finding that says why. */
function assessComponents(cluster: DiscoveredCluster, host: ObservedHost): Components {
  const components = new Map<string, Answer>();
  if (host.etcd && !isMemberUnknown(cluster, host)) components.set('etcd', yesIf(hasEtcdLeader(host)));
  if (!isMaster(host)) return components;
  components.set('kube-apiserver', answerOf(host.apiServer));
  for (const pod of ['kube-controller-manager', 'kube-scheduler'] as const) {
    // a stopped kubelet leaves its pods running, and their status outdated
    const isNotReady = hasKubelet(host) && isPodNotReady(cluster.objects?.workloads, `${pod}-${host.entry.name}`);
    components.set(pod, yesIf(processesOf(host, pod).length > 0 && !isNotReady));
  }
  return components;
}

/** The units of a host's kubelet, runtime, etcd member and helpers. */
function describeUnits(host: ObservedHost): UnitEvidence[] {
  const names = [
    ...(isNode(host) ? [kubeletUnit, host.runtime.unit] : []),
    ...(host.etcd?.unit ? [host.etcd.unit.name] : []),
    ...listHelpers(host).map(({ owner }) => owner),
  ];
  return [...new Set(names)]
    .flatMap((name) => host.probe.units.get(name) ?? [])
    .map(({ name, state, isEnabled }) => ({ name, ...state, enabled: isEnabled ? 'enabled' : state.file }));
}

function describeHost(cluster: DiscoveredCluster, host: ObservedHost): HostEvidence {
  const { entry, probe, dataDirectories, etcd, etcdStatus, apiServer } = host;
  const etcdUnitOrPod = etcd?.unit?.name ?? 'etcd';
  const outcomes = new Map<string, Outcome<object> | undefined>([
    [etcdUnitOrPod, etcdStatus],
    ['kube-apiserver', apiServer],
  ]);
  return {
    name: entry.name,
    master: isMaster(host),
    facts: probe.facts,
    dataDirectories,
    otherDirectories: ['/'],
    mounts: {
      configured: probe.mounts.atBoot,
      mounted: new Set(probe.mounts.now.map(({ path }) => path)),
      disks: probe.mounts.now,
    },
    swapSources: isNode(host) && host.failsOnSwap ? probe.swapAtBoot : [],
    // installers turn it off in many ways
    isSwapInDoubt: probe.facts.swapBytes === 0,
    units: describeUnits(host),
    certificates: host.certificates.filter(isInUse).map(({ path, notAfter, isCa }) => ({
      path: sanitize(path),
      notAfter,
      isCa,
      // root's own copy of admin.conf is often forgotten
      isMinor: path.endsWith('/.kube/config'),
      dueDays: isCa ? adviceThresholdDays.extendCa : adviceThresholdDays.renew,
      urgentDays: adviceThresholdDays.renew,
    })),
    components: assessComponents(cluster, host),
    etcdUnitOrPod,
    errorsOf: (unitOrPod) => {
      const outcome = outcomes.get(unitOrPod);
      return outcome?.ok === false && outcome.reason !== '' ? [sanitize(outcome.reason)] : [];
    },
    findings: checkHost(host),
  };
}

/** The masters, and the hosts that run only etcd. */
function describeControlPlane(cluster: DiscoveredCluster, dns: ControlPlane['dns']): ControlPlane {
  const { hosts, unreachable, objects } = cluster;
  const ownerOf = (address = '') => hosts.find(({ probe }) => probe.addresses.includes(address))?.entry.name;
  const strays = findSplit(cluster)?.strays ?? [];
  const possibleMasters = listPossibleMasters(cluster);
  const paths = (possibleMasters.length === 1 ? [] : hosts).map((host) => ({ host, path: judgeKubeletPath(cluster, host) }));
  const endpoint = { takesTraffic: paths.some(({ path }) => path === 'unverified') ? 'unknown' : 'yes', forwards: 'no' } as const;
  const describe = (host: ObservedHost): MasterComponentHealth => {
    const components = assessComponents(cluster, host);
    return {
      ...endpoint,
      host: host.entry.name,
      votes: isMemberUnknown(cluster, host) ? 'unknown' : yesIf(hasEtcdLeader(host) && !strays.includes(host.entry.name)),
      apiServer: components.get('kube-apiserver') ?? 'no',
      scheduler: components.get('kube-scheduler') ?? 'no',
      controllerManager: components.get('kube-controller-manager') ?? 'no',
      etcdOn: ownerOf(findOnlyEtcdServer(host)),
    };
  };
  const away = unreachable
    .filter(({ entry: { roles } }) => roles.join() !== 'worker')
    .map(({ entry: { name: host, roles } }): MasterComponentHealth => {
      const state = objects?.nodes.find(({ name }) => name === host)?.ready === false ? 'no' : 'unknown';
      const runs = allOf([state, yesIf(possibleMasters.includes(host))]);
      return {
        ...endpoint,
        host,
        votes: roles.includes('etcd') ? state : 'no',
        apiServer: runs,
        scheduler: runs,
        controllerManager: runs,
      };
    });
  const masters = [...hosts.filter((host) => isMaster(host) || host.etcd).map(describe), ...away];
  const voters = Math.max(1, countEtcdMembers(cluster));
  const placed = hosts.filter(({ etcd }) => etcd).length + unreachable.filter(({ entry }) => entry.roles.includes('etcd')).length;
  // a kubelet that uses one master has no path to the others
  const clients = paths
    .filter(({ path }) => path === 'single')
    .flatMap(({ host: { entry, kubeletServer } }) =>
      masters.flatMap(({ host: to }) => (to === ownerOf(kubeletServer?.address) ? [] : [{ from: entry.name, to }])),
    );
  return {
    masters,
    voters,
    unseenVoters: Math.max(0, voters - placed),
    cuts: { peers: [], clients, through: 'any-master' },
    dns,
  };
}

/** @param api what the API was asked after the observation */
export function describeAdopted(
  cluster: DiscoveredCluster,
  status: ClusterStatus,
  api: ApiEvidence | undefined,
  unfinished: readonly Diagnosis[],
): Evidence {
  const { hosts, unreachable, objects } = cluster;
  const masters = hosts.filter(isMaster);
  const { workloads } = api ?? objects ?? {};
  const stopped = new Set(hosts.filter((host) => !hasKubelet(host)).map(({ entry }) => entry.name));
  // the API may list any number of nodes
  const nodes = objects?.nodes.slice(0, limits.nodes) ?? [];
  const readyNodes = new Map(nodes.flatMap(({ name, ready }) => (ready && !stopped.has(name) ? [[name, name]] : [])));
  const ofControlPlane = new Set(masters.flatMap(({ entry }) => staticPodNames.map((pod) => `${pod}-${entry.name}`)));
  const pods = workloads?.pods.filter(({ namespace, role }) => namespace === 'kube-system' || role === 'cni') ?? [];
  const dnsPods = pods.filter(({ role }) => role === 'dns');
  const dns = dnsPods.flatMap(({ isReady, node }) => (isReady && readyNodes.has(node) ? [node] : []));
  const plane = describeControlPlane(cluster, workloads === undefined ? 'unknown' : dnsPods.length === 0 ? 'any' : dns);
  const endpointAnswers = masters.map(({ endpoint }) => answerOf(endpoint?.ready));
  const addresses = new Set(
    hosts.flatMap(({ kubeletServer, endpoint }) => [kubeletServer?.address ?? '', endpoint?.address ?? '']),
  );
  const masterFacts = masters.map(({ entry, probe }) => [entry.name, probe.facts] as const);
  const members = [...hosts, ...unreachable].map((host) => {
    const { name } = host.entry;
    return {
      name,
      hostname: nodes.find((node) => node.name === name)?.name,
      presence: 'probe' in host ? 'inspected' : 'unreachable',
    } as const;
  });
  return {
    ...api,
    workloads,
    status,
    members,
    hosts: hosts.map((host) => describeHost(cluster, host)),
    masters: listPossibleMasters(cluster),
    nodeNames: (objects?.nodes ?? members).map(({ name }) => name),
    nodeObjects: objects?.nodes,
    readyNodes,
    plane,
    seen: {
      endpoint: endpointAnswers.includes('yes') ? 'yes' : endpointAnswers.includes('unknown') ? 'unknown' : 'no',
      // an API server is ready only with a working etcd
      ...(masters.some(({ apiServer }) => apiServer?.ok) &&
        componentsWithout(plane, []).quorum === 'unknown' && { quorum: 'yes' }),
    },
    hasNoQuorum:
      status.state.kind === 'unresponsive' &&
      !hosts.some(hasEtcdLeader) &&
      unfinished.every(({ problem: { params } }) => params['change'] !== 'data'),
    endpoints: [...addresses].map((address) => ({ address, holders: findHolders(address, masterFacts) })),
    deadEndpoints: masters.flatMap(({ entry, apiServer, endpoint }) =>
      apiServer?.ok && endpoint?.ready.ok === false ? [{ address: sanitize(endpoint.url), host: entry.name }] : [],
    ),
    systemPods: pods.filter(({ name, role }) => role !== 'dns' && !ofControlPlane.has(name)).slice(0, 10 * limits.nodes),
    dnsPods: dnsPods.length === 0 ? undefined : dnsPods,
    meantForPods: new Set(),
    hasOwnElection: hosts
      .flatMap(({ pods: own }) => [own['kube-scheduler'], own['kube-controller-manager']])
      .some((pod) => [...(pod?.flags ?? [])].some(([flag, value]) => /^(leader-elect.*|config)$/.test(flag) && value !== 'true')),
    findings: [
      ...when(status.state.kind === 'locked-out', () =>
        critical('works', problem('health.cluster-state', { state: 'locked-out' })),
      ),
      ...checkCluster(cluster, status),
    ],
    unfinished,
  };
}
