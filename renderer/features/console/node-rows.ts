import { faultsByHost, lostHosts } from '../../../shared/cluster/advice.ts';
import type { HealthFinding } from '../../../shared/cluster/health-report.ts';
import { type ClusterStatus, type HostStatus, deriveDisplayState } from '../../../shared/cluster/status.ts';

/** 'foreign' means that the host belongs to another cluster. */
export type NodeState = 'ready' | 'not-ready' | 'unreachable' | 'not-joined' | 'foreign' | 'stopped' | 'unknown';

/** A host together with its Node object. */
export interface NodeRow extends HostStatus {
  readonly state: NodeState;
  readonly version: string | undefined;
  readonly isCordoned: boolean;
  /** Whether the host is unreachable or was reinstalled, so that the node can only be replaced or removed. */
  readonly isLost: boolean;
  /** The highest severity and the number of the node's findings, excluding advice. */
  readonly findings: { readonly severity: HealthFinding['severity']; readonly count: number } | undefined;
}

export function buildNodeRows(status: ClusterStatus): NodeRow[] {
  const { hosts, nodes, condition } = status;
  const nodeObjects = new Map(nodes?.map((node) => [node.name, node]));
  const [lostHostNames, findingsByHost] = [lostHosts(status), faultsByHost(status)];
  const replaced = condition?.kind === 'replacement-unfinished' ? condition.nodes : [];
  const isShutDown = deriveDisplayState(status) === 'shut-down';
  return hosts.map((host) => {
    const nodeObject = nodeObjects.get(host.hostname ?? host.name);
    const hostFindings = findingsByHost.get(host.name) ?? [];
    // the host is up and registered, but refuses the SSH login
    const isOnlyLoginRefused =
      nodeObject !== undefined && hostFindings.some(({ problem }) => problem.code === 'health.login-refused');
    const isInOtherCluster = host.belongs === 'elsewhere';
    const isInNoCluster = host.belongs === 'nowhere';
    const deriveState = (): NodeState => {
      if (isShutDown) return 'stopped';
      if (replaced.includes(host.name)) return 'not-joined';
      if (!host.reached && !isOnlyLoginRefused) return 'unreachable';
      if (isInOtherCluster) return 'foreign';
      if (nodes === undefined) return 'unknown';
      if (nodeObject === undefined || isInNoCluster) return 'not-joined';
      return nodeObject.ready ? 'ready' : 'not-ready';
    };
    const [worst] = hostFindings;
    return {
      ...host,
      state: deriveState(),
      version: nodeObject?.version,
      isCordoned: nodeObject?.cordoned === true,
      isLost: lostHostNames.has(host.name),
      findings: worst && { severity: worst.severity, count: hostFindings.length },
    };
  });
}

export const nodeTones: Readonly<Record<NodeState, '' | 'warn' | 'bad'>> = {
  ready: '',
  stopped: '',
  unknown: 'warn',
  'not-joined': 'warn',
  'not-ready': 'bad',
  unreachable: 'bad',
  foreign: 'bad',
};
