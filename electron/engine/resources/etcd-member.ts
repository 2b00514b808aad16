import { setTimeout as sleep } from 'node:timers/promises';
import type { EtcdMemberResource } from '../../../shared/plan/resources/etcd-member.ts';
import type { EtcdClientPki } from '../../../shared/plan/resources/health-check.ts';
import { unmet } from '../../../shared/problems/unmet.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { etcdctl } from '../../../shared/cluster/health/etcd.ts';
import { parseEtcdStates, etcdStatusQuery } from '../../../shared/cluster/health/etcd-leader.ts';
import { parseRespondingMemberId, parseEtcdMembers, etcdMembersQuery } from '../../../shared/cluster/health/etcd-members.ts';
import {
  formatLearnerProgress,
  type Membership,
  type NextChange,
  planMemberChange,
  findMemberStage,
} from '../../../shared/cluster/health/etcd-membership.ts';
import { waitingFor } from '../../../shared/operations/run/waiting.ts';
import type { Node } from '../node/node.ts';
import { Deadline } from '../node/deadline.ts';
import { type CommandResult, run } from '../node/verbs.ts';
import { extractEvidence } from '../ssh/evidence.ts';
import type { ResourceContext } from './context.ts';
import type { DiffInput, ReconcileState, SequentialHandler } from './kind.ts';
import { observeBatch } from './observe-batch.ts';
import { type ResourceQuery, queryKey, type Probes } from './probes.ts';
import type { HostLayout } from '../../../shared/model/host-layout.ts';

const listQuery = ({ pki }: EtcdMemberResource, layout: HostLayout): ResourceQuery => ({
  seconds: 10,
  argv: [layout.etcdctl, ...etcdMembersQuery(pki)],
});

/** What to read from the host: `runs` are the commands to run. */
const probesFor = (resource: EtcdMemberResource, layout: HostLayout): Probes => ({ runs: [listQuery(resource, layout)] });

/** Reconciles one entry of etcd's member list. Like every `SequentialHandler`, it is not batched with other resources. */
export const etcdMember: SequentialHandler<EtcdMemberResource> = {
  probes: probesFor,
  differences: (resource, { layout, observed }) => {
    const members = parseEtcdMembers(observed.runs.get(queryKey(listQuery(resource, layout).argv))?.output ?? '');
    const { stage, isWanted } = members ? findMemberStage(members, resource) : { stage: 'not known', isWanted: false };
    return isWanted ? [] : [{ aspect: 'member', found: stage, wanted: resource.wanted }];
  },
  reconcile,
};

const pollIntervalMs = 500;
const etcdUnresponsive = unmet('etcd-silent');

/** Queries etcd's current membership from the member on this host; undefined if etcd has no quorum. */
export async function queryEtcdMembership(node: Node, pki: EtcdClientPki, signal: AbortSignal): Promise<Membership | undefined> {
  const [list, states] = await node.request(
    [run(10, [node.layout.etcdctl, ...etcdMembersQuery(pki)]), statusRequest(node, pki)],
    signal,
  );
  return parseMembership(list, states);
}

const statusRequest = (node: Node, pki: EtcdClientPki) => run(20, [node.layout.etcdctl, ...etcdStatusQuery(pki)]);

function parseMembership(list: CommandResult | undefined, states: CommandResult): Membership | undefined {
  const output = list?.output ?? '';
  const members = parseEtcdMembers(output);
  return members && { members, queriedId: parseRespondingMemberId(output), states: parseEtcdStates(states.output) ?? [] };
}

/**
 * Adds, promotes or removes a member. Each change is decided from the present state of etcd, so it can continue after any
 * interruption. Waits while something prevents the change, or while etcd refuses it.
 * @throws {ProblemError} `etcd.member-unchanged`, with what prevented the change until the time was up
 */
async function reconcile(
  resource: EtcdMemberResource,
  context: ResourceContext,
  { current }: ReconcileState,
): Promise<DiffInput> {
  const { node, signal, emit } = context;
  const { layout } = node;
  const { member, wanted: desiredState, pki, timeoutSeconds } = resource;
  const deadline = new Deadline(timeoutSeconds, node);
  let lastReported = '';
  for (;;) {
    const [states] = await node.request([statusRequest(node, pki)], signal);
    // returned as the final state: a second query a moment later could hit a leader election and get no response
    const latest = await observeBatch([probesFor(resource, layout)], current.contents, context);
    const membership = parseMembership(latest.observed.runs.get(queryKey(listQuery(resource, layout).argv)), states);
    const next: NextChange = membership ? planMemberChange(resource, membership) : { kind: 'wait', unmet: [etcdUnresponsive] };
    if (next.kind === 'nothing') return latest;
    const attempts = next.kind === 'change' ? [run(20, [node.layout.etcdctl, ...etcdctl(pki), ...next.args])] : [];
    const [attempt] = await node.request(attempts, signal);
    const evidence = extractEvidence(attempt?.errors ?? '', 3);
    const progress = membership && desiredState === 'voter' ? formatLearnerProgress(resource, membership) : undefined;
    const unmetConditions = next.kind === 'wait' ? next.unmet : [progress ?? evidence.at(-1) ?? etcdUnresponsive];
    deadline.recordState(progress ?? '');
    if (deadline.passed) {
      const params = { member: member.name, wanted: desiredState, amiss: unmetConditions, seconds: deadline.seconds };
      throw new ProblemError(problem('etcd.member-unchanged', params, { host: node.host, evidence }));
    }
    if (attempt?.status === 0) continue;
    const what = waitingFor(unmetConditions);
    if (what !== lastReported) emit({ type: 'step-waiting', what });
    lastReported = what;
    await sleep(node.speed.pauseMs(pollIntervalMs), undefined, { signal });
  }
}
