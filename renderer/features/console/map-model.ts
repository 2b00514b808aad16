import { type Capability, type HealthFinding, listFaults } from '../../../shared/cluster/health-report.ts';
import { type ClusterStatus, endpointHostStatuses } from '../../../shared/cluster/status.ts';
import { buildNodeRows, type NodeRow, nodeTones } from './node-rows.ts';
import { isExpectedToRun, severityTones, type Tone } from './tones.ts';

export interface MapHost extends Pick<NodeRow, 'name' | 'state' | 'isCordoned'> {
  readonly address: string;
  readonly tone: Tone;
  readonly findings: readonly HealthFinding[];
}

/** The parts of the map that are no host. Findings about a path between hosts are on `network`. */
type Part = 'endpoint' | 'etcd' | 'network' | 'cluster';

export interface MapModel {
  readonly masters: readonly MapHost[];
  /** The nodes with a member that are no masters. */
  readonly etcdHosts: readonly MapHost[];
  readonly workers: readonly MapHost[];
  /** The workers that get a card: all if they are few, else the first of those that need attention, the worst first. */
  readonly featured: readonly MapHost[];
  /** How many more workers need attention. */
  readonly unlisted: number;
  readonly parts: Readonly<Record<Part, readonly HealthFinding[]>>;
  /** The findings on each host, including endpoint hosts. */
  readonly byHost: ReadonlyMap<string, readonly HealthFinding[]>;
}

export const maxWorkerCards = { all: 6, troubled: 3 } as const;

const partsByCapability: Readonly<Partial<Record<Capability, Part>>> = {
  endpoint: 'endpoint',
  'stable-endpoint': 'endpoint',
  'api-server': 'endpoint',
  quorum: 'etcd',
  writes: 'etcd',
  dns: 'network',
  'dns-replica': 'network',
  'pod-network': 'network',
  services: 'network',
};

/** A part of the map, or the names of hosts. */
function findPlace({ problem: { code, host }, path, affects, hosts = [] }: HealthFinding): Part | readonly string[] {
  if (path !== undefined) return 'network';
  if (host !== undefined) return [host];
  if (code.includes('etcd')) return 'etcd';
  return (affects && partsByCapability[affects]) ?? (hosts.length > 0 ? hosts : 'cluster');
}

const toneOrder: readonly Tone[] = ['bad', 'warn', '', 'ok'];

/** The colour of the most severe finding; findings are sorted by severity. */
export const toneOf = ([worst]: readonly HealthFinding[]): Tone => (worst ? severityTones[worst.severity] : '');

/** Puts every fault on the host, path or part that it concerns. A stale status has nothing green. Pure. */
export function buildMapModel(status: ClusterStatus, isStale: boolean): MapModel {
  const shouldRun = isExpectedToRun(status);
  const known = new Set([...status.hosts.map(({ name }) => name), ...endpointHostStatuses(status).map(({ host }) => host)]);
  const parts: Record<Part, HealthFinding[]> = { endpoint: [], etcd: [], network: [], cluster: [] };
  const byHost = new Map<string, HealthFinding[]>();
  for (const finding of shouldRun && status.health ? listFaults(status.health) : []) {
    const place = findPlace(finding);
    const hosts = typeof place === 'string' ? [] : place.filter((host) => known.has(host));
    for (const host of hosts) byHost.set(host, [...(byHost.get(host) ?? []), finding]);
    if (hosts.length === 0) parts[typeof place === 'string' ? place : 'cluster'].push(finding);
  }
  const hosts = buildNodeRows(status).map(({ name, address, nodeAddress = address, state, isCordoned }): MapHost => {
    const findings = byHost.get(name) ?? [];
    // being a single point of failure is no fault of the host
    const own = findings.filter(({ problem }) => problem.code !== 'health.single-point');
    const tones = shouldRun ? [nodeTones[state], toneOf(own)] : [];
    const isGood = shouldRun && state === 'ready' && !isCordoned && !isStale;
    const tone = tones.includes('bad') ? 'bad' : tones.includes('warn') ? 'warn' : isGood ? 'ok' : '';
    return { name, address: nodeAddress, state, isCordoned, tone, findings };
  });
  const masterNames = new Set(status.apiServers.map(({ host }) => host));
  const memberNames = new Set(status.etcd.map(({ host }) => host));
  const {
    masters = [],
    etcdHosts = [],
    workers = [],
  } = Object.groupBy(hosts, ({ name }) => (masterNames.has(name) ? 'masters' : memberNames.has(name) ? 'etcdHosts' : 'workers'));
  const troubled = workers
    .filter(({ tone, isCordoned }) => tone === 'bad' || tone === 'warn' || isCordoned)
    .toSorted((a, b) => toneOrder.indexOf(a.tone) - toneOrder.indexOf(b.tone));
  const areFew = workers.length <= maxWorkerCards.all;
  return {
    masters,
    etcdHosts,
    workers,
    featured: areFew ? workers : troubled.slice(0, maxWorkerCards.troubled),
    unlisted: areFew ? 0 : Math.max(0, troubled.length - maxWorkerCards.troubled),
    parts,
    byHost,
  };
}
