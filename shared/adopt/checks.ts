// The checks of what only discovery shows. Barque does not install such a cluster, so a deployed one needs none of them.
import { releases } from '../catalog/releases.ts';
import { minorOf } from '../catalog/upgrade-path.ts';
import { adviceThresholdDays } from '../cluster/advice.ts';
import { medianSkew, toleratedSkewMs } from '../cluster/clock-skew.ts';
import { type ClusterStatus, latestBackupTime } from '../cluster/status.ts';
import { type Diagnosis, when } from '../health/diagnosis.ts';
import { hostText } from '../model/host-text.ts';
import { problem } from '../problems/problem.ts';
import { findSplit, isOwnAddress, listUnknownMembers } from './etcd.ts';
import {
  apiVersionOf,
  etcdVersionOf,
  findPodsToRestart,
  findStaleComponents,
  isInUse,
  isMaster,
  isNode,
  type DiscoveredCluster,
  type ObservedHost,
} from './observed.ts';
import type { HostProcess } from './probe.ts';
import type { findingTexts } from './problems/findings.ts';
import { criAdapters, endpointPrograms } from './scripts.ts';

const day = 86_400_000;
/** Beyond this, a certificate that is issued by the operator's clock may not be valid yet on a host. */
export const maxSkewMs = 5 * 60_000;
const maxDetails = 12;

const sanitize = (text: string): string => hostText().parse(text);

/** One finding with all the observed values, or none without any. An empty value is not shown. */
function report(
  [severity, question]: readonly [Diagnosis['severity'], Diagnosis['question']],
  finding: keyof typeof findingTexts,
  values: readonly string[],
  host?: string,
): Diagnosis[] {
  const details = [...new Set(values)].filter(Boolean).slice(0, maxDetails).map(sanitize);
  const params = { finding, bearing: severity === 'unknown' ? severity : question, details };
  return when(values.length > 0, () => ({ severity, question, problem: problem('adopt.finding', params, { host }) }));
}

const [upkeepWarning, upkeepAdvice] = [
  ['warning', 'upkeep'],
  ['advice', 'upkeep'],
] as const;

/** The programs outside pods that hold a VIP, balance the API's requests, or stand between the kubelet and its runtime. */
export const listHelpers = ({ probe }: ObservedHost): HostProcess[] =>
  probe.processes.filter(({ isPod, name }) => !isPod && [...endpointPrograms, ...criAdapters].includes(name));

/** The findings about one host. They do not name it. */
export function checkHost(host: ObservedHost): Diagnosis[] {
  const { probe, runtime, certificates } = host;
  const etcdVersion = [etcdVersionOf(host)];
  const notLoaded = [
    // API servers and etcd load changed certificates themselves
    ...findStaleComponents(host).filter((pod) => pod !== 'etcd' && pod !== 'kube-apiserver'),
    // a pod that mounts a whole directory may not use the certificates in it
    ...findPodsToRestart(host, []).flatMap(({ name, mounts }) =>
      certificates.some(({ path }) => mounts.includes(path)) ? [name] : [],
    ),
  ];
  const withoutUnit = listHelpers(host)
    .filter(({ owner }) => !probe.units.has(owner))
    // a container usually has a restart policy, which is not read
    .flatMap(({ owner, name }) => report([owner === 'container' ? 'advice' : 'unknown', 'upkeep'], 'unit-disabled', [name]));
  const hasDockershim = isNode(host) && runtime.name === 'docker' && minorOf(probe.kubeletVersion) < 24;
  return [
    ...report(upkeepWarning, 'certificates-not-loaded', notLoaded),
    ...withoutUnit.map((found): Diagnosis => ({ ...found, doubtsReboot: true })),
    ...report(
      upkeepWarning,
      'etcd-corrupting',
      etcdVersion.filter((one) => /^3\.5\.[0-2]$/.test(one)),
    ),
    ...report(
      upkeepAdvice,
      'etcd-old',
      etcdVersion.filter((one) => /^3\.[0-4]\./.test(one)),
    ),
    ...report(upkeepAdvice, 'dockershim', hasDockershim ? [''] : []),
    ...report(
      upkeepAdvice,
      'renewal-job',
      probe.jobs.flatMap(({ purpose, name }) => (purpose === 'renewal' ? [name] : [])),
    ),
    ...report(upkeepWarning, 'renewal-job-broken', probe.brokenJobs),
  ];
}

/** The findings about the hosts together. */
export const checkCluster = (cluster: DiscoveredCluster, status: ClusterStatus): Diagnosis[] =>
  [checkData, checkCoverage, checkClocks, checkSinglePoints, checkUpkeep].flatMap((check) => check(cluster, status));

function checkData(cluster: DiscoveredCluster, { state }: ClusterStatus): Diagnosis[] {
  const split = findSplit(cluster);
  const found = report(['critical', 'works'], 'data-replaced', state.kind === 'split' ? (split?.lineages ?? ['']) : []);
  return found.map((one) =>
    split ? { ...one, affects: 'etcd-member', hosts: split.strays.map(sanitize) } : { ...one, affects: 'quorum' },
  );
}

function checkCoverage(cluster: DiscoveredCluster): Diagnosis[] {
  const { hosts, objects } = cluster;
  const elsewhere = hosts.some(({ etcd }) => etcd) ? [] : [hosts.find(isMaster)?.etcdServers.join(' ') ?? ''];
  return [
    ...report(['unknown', 'works'], 'nodes-unknown', objects ? [] : ['']),
    ...report(['unknown', 'redundancy'], 'etcd-unknown', elsewhere),
    ...listUnknownMembers(cluster).flatMap(([host, reason]) =>
      report(['unknown', 'redundancy'], 'etcd-unknown', [reason], sanitize(host)),
    ),
  ];
}

/** The hosts whose clocks agree with the others', and differ so much from the operator's that a renewal is refused. */
function checkClocks({ hosts }: DiscoveredCluster): Diagnosis[] {
  const median = medianSkew(hosts.map(({ skew }) => skew));
  return hosts
    .filter(({ skew }) => Math.abs(skew) > maxSkewMs && Math.abs(skew - median) <= toleratedSkewMs)
    .flatMap(({ entry, skew }) => report(upkeepWarning, 'clock-skew', [`${Math.round(skew / 60_000)} min`], entry.name));
}

/** The masters, and the unreachable hosts whose roles are unknown. */
export const listPossibleMasters = ({ hosts, unreachable }: DiscoveredCluster): string[] =>
  [
    ...hosts.filter(isMaster),
    ...unreachable.filter(({ entry: { roles } }) => roles.length === 0 || roles.includes('master')),
  ].map(({ entry }) => entry.name);

/** The address of the etcd member on another host that is the only one of a master's API server. */
export function findOnlyEtcdServer(master: ObservedHost): string | undefined {
  const [only, ...others] = master.etcdServers;
  return only !== undefined && others.length === 0 && !isOwnAddress(master, only) ? only : undefined;
}

/** Whether a node's kubelet still reaches an API server after the loss of any master: `unverified` behind a load balancer. */
export function judgeKubeletPath({ hosts }: DiscoveredCluster, host: ObservedHost): 'redundant' | 'single' | 'unverified' {
  if (host.kubeletServer === undefined) return 'redundant';
  const [{ address }, masters] = [host.kubeletServer, hosts.filter(isMaster)];
  const holder = masters.find(({ probe }) => probe.addresses.includes(address));
  const isAdvertised = holder?.pods['kube-apiserver']?.flags.get('advertise-address') === address;
  if (isMaster(host) && (address.startsWith('127.') || (holder === host && isAdvertised))) return 'redundant';
  const vipHolders = masters.filter(({ probe }) =>
    probe.processes.some(({ name }) => name === 'keepalived' || name === 'kube-vip'),
  );
  if (holder && !isAdvertised && vipHolders.length > 1) return 'redundant';
  return holder && (isAdvertised || vipHolders.length === 1) ? 'single' : 'unverified';
}

/** A single master is reported once, not for each of its consequences. */
function checkSinglePoints(cluster: DiscoveredCluster): Diagnosis[] {
  return (listPossibleMasters(cluster).length === 1 ? [] : cluster.hosts).flatMap((host) => {
    const [{ name }, url = '', path] = [host.entry, host.kubeletServer?.url, judgeKubeletPath(cluster, host)];
    return [
      ...report(['warning', 'redundancy'], 'etcd-single-server', [findOnlyEtcdServer(host) ?? []].flat(), name),
      ...report(['warning', 'redundancy'], 'endpoint-single', path === 'single' ? [url] : [], name),
      ...report(['advice', 'redundancy'], 'endpoint-unverified', path === 'unverified' ? [url] : [], name),
    ];
  });
}

function checkUpkeep({ hosts, objects }: DiscoveredCluster, status: ClusterStatus): Diagnosis[] {
  const masters = hosts.filter(isMaster);
  const withKey = new Set(
    hosts.flatMap(({ certificates }) => certificates.flatMap(({ pin, keyPath }) => (keyPath ? [pin] : []))),
  );
  const withoutKey = masters.flatMap(({ certificates }) =>
    certificates.filter((one) => one.isCa && isInUse(one) && !withKey.has(one.pin)),
  );
  const hasBackup =
    hosts.some(({ probe }) => probe.jobs.some(({ purpose }) => purpose === 'backup')) ||
    (latestBackupTime(status) ?? 0) >= status.at - adviceThresholdDays.backUp * day;
  const unsupported = masters.map(apiVersionOf).flatMap((version) => {
    const end = releases.find(({ minor }) => minor === minorOf(version))?.endOfLife;
    if (end === undefined) return releases.every(({ minor }) => minor > minorOf(version)) ? [version] : [];
    return end < new Date(status.at).toISOString().slice(0, 10) ? [`${version} (${end})`] : [];
  });
  // containerd 1.x lacks the CRI call RuntimeConfig, which the kubelet is going to require (KEP-4033)
  const oldRuntimes = [...(objects?.workloads.nodes ?? [])].flatMap(([name, { runtime }]) =>
    runtime?.startsWith('containerd://1.') ? [`${name}: ${runtime.replace('://', ' ')}`] : [],
  );
  return [
    ...report(upkeepWarning, 'no-backup', hasBackup ? [] : ['']),
    ...report(upkeepAdvice, 'kubernetes-unsupported', unsupported),
    ...report(upkeepAdvice, 'containerd-old', oldRuntimes),
    ...report(
      upkeepAdvice,
      'authority-key-missing',
      withoutKey.map(({ path }) => path),
    ),
  ];
}
