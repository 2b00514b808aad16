import { defaultWarningDays } from './certificates/validity.ts';
import { isOutdatedFinding, listFaults, type HealthFinding } from './health-report.ts';
import {
  latestBackupTime,
  type ClusterStatus,
  etcdWarnings,
  isWorking,
  deriveDisplayState,
  findUpstreamSupport,
} from './status.ts';

/** A recommended action. The health check's findings give the reason. */
export interface Advice {
  readonly kind:
    | 'restore'
    | 'start'
    | 'finish-replacement'
    | 'resume-upgrade'
    | 'renew'
    | 'defragment'
    | 'repair'
    | 'replace'
    | 'inspect'
    | 'update'
    | 'uncordon'
    | 'back-up'
    | 'upgrade';
  /** The affected nodes, by their names in the spec. */
  readonly nodes: readonly string[];
}

const day = 86_400_000;
/** Thresholds in days: time left until a certificate or a CA expires, and age of the latest backup. */
export const adviceThresholdDays = { renew: defaultWarningDays, extendCa: 90, backUp: 7 } as const;
/** The kubelet evicts pods when less than this fraction of a disk is free. */
export const evictionFreeFraction = 0.1;
/** The kubelet garbage-collects images when less than this fraction is free. */
export const lowSpaceFraction = 0.15;

/** The hosts that are down or were reinstalled. Excludes hosts that only refuse the login, or whose node is Ready. */
export const lostHosts = ({ health }: Pick<ClusterStatus, 'health'>): ReadonlySet<string> =>
  new Set(
    health?.findings.flatMap(({ problem: { code, params, host = '' } }) =>
      code === 'health.host-emptied' || (code === 'health.host-unreachable' && params['node'] !== 'ready') ? [host] : [],
    ),
  );

/** Groups health findings by host. Omits the severity `advice`, and "single point of failure", which is no host's fault. */
export function faultsByHost({ health }: Pick<ClusterStatus, 'health'>): ReadonlyMap<string, readonly HealthFinding[]> {
  const byHost = new Map<string, HealthFinding[]>();
  for (const finding of health ? listFaults(health) : []) {
    const { host, code } = finding.problem;
    if (host !== undefined && code !== 'health.single-point') byHost.set(host, [...(byHost.get(host) ?? []), finding]);
  }
  return byHost;
}

/** The recommended actions, most urgent first. Pure. */
export function recommendActions(status: ClusterStatus): Advice[] {
  const { at: now, state, condition, hosts, nodes = [], expires: nextExpiry, scheduled: scheduledBackups } = status;
  const displayState = deriveDisplayState(status);
  if (displayState === 'shut-down') return [{ kind: 'start', nodes: [] }];
  const isUp = isWorking(state);
  const areCredentialsRejected = displayState === 'locked-out';
  // an adopted cluster's hosts are replaced with the tool that installed it
  const lost = status.adopted ? new Set<string>() : lostHosts(status);
  const faults = faultsByHost(status);
  const { findings = [] } = status.health ?? {};
  const isRepairable = ({ repair, severity }: HealthFinding): boolean => repair !== undefined && severity !== 'advice';
  const isRepairUrgent = findings.some(isRepairable);
  // a host's other findings are usually caused by its repairable one
  const needInspection = hosts.filter(({ name }) => !lost.has(name) && faults.get(name)?.some(isRepairable) === false);
  // hosts that only refuse the login may be healthy
  const isOnlyLoginRefused =
    findings.some(({ problem }) => problem.code === 'health.login-refused') &&
    !findings.some(({ severity }) => severity === 'critical');
  const cordoned = new Set(nodes.filter((node) => node.cordoned).map(({ name }) => name));
  const lastBackupAt = Math.max(latestBackupTime(status) ?? 0, scheduledBackups?.latest?.at ?? 0);
  const expiresSoon =
    nextExpiry !== undefined && Date.parse(nextExpiry.until) - now < (nextExpiry.warningDays ?? adviceThresholdDays.renew) * day;
  const adviseIf = (applies: boolean, kind: Advice['kind']): Advice[] => (applies ? [{ kind, nodes: [] }] : []);
  const adviseForNodes = (names: readonly string[], kind: Advice['kind']): Advice[] =>
    names.length > 0 ? [{ kind, nodes: names }] : [];
  const isUpgrading = condition?.kind === 'upgrade-paused';
  const mayUpgrade = isUp && !isUpgrading && findings.every(({ problem }) => problem.code !== 'drift.settings-unapplied');
  const joining = condition?.kind === 'replacement-unfinished' ? condition.nodes : [];
  const withoutQuorum = findings.find(({ problem }) => problem.code === 'health.quorum-lost')?.problem.params['lost'];
  return [
    ...adviseForNodes(Array.isArray(withoutQuorum) && !status.adopted ? withoutQuorum.map(String) : [], 'restore'),
    ...adviseIf(areCredentialsRejected, 'renew'),
    ...adviseIf(
      etcdWarnings(status).some(({ code }) => code !== 'etcd.corrupt'),
      'defragment',
    ),
    ...adviseForNodes(joining, 'finish-replacement'),
    ...adviseIf(isUpgrading, 'resume-upgrade'),
    ...adviseIf(isRepairUrgent, 'repair'),
    ...adviseIf(displayState === 'unresponsive' && !isUpgrading && !isOnlyLoginRefused && !status.adopted, 'start'),
    // without the API a host that is off cannot be replaced
    ...adviseForNodes(isUp ? hosts.map(({ name }) => name).filter((name) => lost.has(name)) : [], 'replace'),
    ...adviseForNodes(
      needInspection.map(({ name }) => name).filter((name) => !joining.includes(name)),
      'inspect',
    ),
    ...adviseIf(!isRepairUrgent && findings.some(({ repair }) => repair !== undefined), 'repair'),
    ...adviseIf(isUp && expiresSoon, 'renew'),
    ...adviseIf(isUp && findings.some(isOutdatedFinding), 'update'),
    // an upgrade uncordons the nodes that it cordoned
    ...adviseForNodes(
      isUpgrading ? [] : hosts.filter(({ hostname = '' }) => cordoned.has(hostname)).map(({ name }) => name),
      'uncordon',
    ),
    ...adviseIf(isUp && (scheduledBackups?.overdue === true || now - lastBackupAt > adviceThresholdDays.backUp * day), 'back-up'),
    ...adviseIf(mayUpgrade && !status.adopted && findUpstreamSupport(status)?.hasEnded === true, 'upgrade'),
  ];
}
