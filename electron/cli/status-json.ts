import { z } from 'zod';
import {
  type ClusterStatus,
  clusterStatus,
  etcdWarnings,
  hostStatus,
  memberStatus,
  nodeStatus,
} from '../../shared/cluster/status.ts';
import { type ClusterState, clusterState } from '../../shared/cluster/state.ts';
import { healthFinding, healthReport } from '../../shared/cluster/health-report.ts';
import type { Language } from '../../shared/model/language.ts';
import { releasedStates } from '../../shared/model/released-states.ts';
import { findingText } from '../../shared/health/problems/labels.ts';
import { problem } from '../../shared/problems/problem-schema.ts';

const legacyMemberFields = {
  endpoint: z.string().describe("the member's client URL"),
  healthy: z.boolean().describe('whether `state` is `healthy`'),
};
const [responsive, unresponsive] = memberStatus.options;

const [absent, , running, degraded, lockedOut, outage, ...conflicts] = clusterState.options;
const releasedState = z.discriminatedUnion('kind', [
  absent,
  z.strictObject({ kind: z.literal(releasedStates['partly-deployed']), founded: z.boolean() }),
  running.extend({ kind: z.literal(releasedStates.running) }),
  degraded,
  lockedOut,
  outage.extend({ kind: z.literal(releasedStates.unresponsive) }),
  ...conflicts,
]);

function toReleasedState(state: ClusterState): z.infer<typeof releasedState> {
  if (state.kind === 'partly-deployed') return { kind: releasedStates[state.kind], founded: state.initStarted };
  if (state.kind === 'running') return { kind: releasedStates[state.kind] };
  return state.kind === 'unresponsive' ? { ...state, kind: releasedStates[state.kind] } : state;
}

/** The JSON line that `barque status --json` prints: the status, plus the fields that programs written for 0.1.0 read. */
export const statusLine = clusterStatus.extend({
  type: z.literal('status'),
  state: releasedState,
  health: healthReport
    .extend({
      findings: z
        .array(healthFinding.extend({ cause: z.string(), consequence: z.string(), cure: z.array(z.string()) }))
        .describe("the most severe first; the texts are in the command's language, and `problem.code` is for programs"),
    })
    .optional()
    .describe('absent until a deployment has finished'),
  hosts: z.array(hostStatus.extend({ ofThisCluster: z.boolean().describe('whether `belongs` is `here`') })),
  nodes: z.array(nodeStatus).describe('empty if no API server answers'),
  etcd: z.array(z.discriminatedUnion('state', [responsive.extend(legacyMemberFields), unresponsive.extend(legacyMemberFields)])),
  vipHolders: z.array(z.string()).describe('as `vip.holders`; empty without a VIP'),
  warnings: z.array(problem).describe('alarms of etcd, and members that are close to their quota'),
});

export function buildStatusLine(
  { health: report, ...status }: ClusterStatus,
  language: Language = 'en',
): z.infer<typeof statusLine> {
  const { hosts, nodes = [], etcd, vip } = status;
  const addresses = new Map(hosts.map(({ name, address, nodeAddress = address }) => [name, nodeAddress]));
  return {
    type: 'status',
    ...status,
    state: toReleasedState(status.state),
    ...(report && {
      health: { ...report, findings: report.findings.map((one) => ({ ...one, ...findingText(one.problem, language) })) },
    }),
    // `belongs` says which cluster a host is in; `here` is this one
    hosts: hosts.map((host) => ({ ...host, ofThisCluster: host.belongs === 'here' })),
    nodes,
    etcd: etcd.map((member) => ({
      ...member,
      endpoint: `https://${addresses.get(member.host) ?? member.host}:2379`,
      healthy: member.state === 'healthy',
    })),
    vipHolders: vip?.holders ?? [],
    warnings: etcdWarnings(status),
  };
}
