import type { NewHost } from '../../../shared/contract/operations.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { specToDraft } from '../../../shared/spec/draft/from-spec.ts';
import type { Draft, NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { withNodeAddressV6 } from '../../../shared/spec/draft/dual-stack.ts';
import { draftToSpec } from '../../../shared/spec/draft/to-spec.ts';
import { readCurrentSpec } from '../workspace/current-spec.ts';
import { parseSpecOrThrow } from '../workspace/spec-text.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { currentDraft } from './drafts.ts';
import { listPastRuns } from '../workspace/journal/run-request.ts';
import { resolve } from 'node:path';
import { findPendingRemovals } from '../../../shared/operations/remove-node/pending-removals.ts';
import type { AnyRequest } from '../../../shared/operations/requests.ts';
import { listLostJoiningMasters } from '../../../shared/cluster/etcd-lineage.ts';
import type { ClusterRecord } from '../../../shared/cluster/record.ts';
import { observeCluster } from '../cluster/observe.ts';
import { type ConnectionContext, withVault } from '../hosts/connection-context.ts';
import { withFleet } from '../hosts/fleet.ts';
import type { RunOptions } from '../operations/runner.ts';
import { openHostKeys } from '../ssh/host-keys.ts';
import { readRecord } from '../workspace/record.ts';
import { readBundleVersion, applyRequest } from './run-requests.ts';
import type { ClusterAccess } from './session.ts';
import { onlyControlPlane } from '../../../shared/spec/roles.ts';

// `leave` is the stored name of node removal, in requests and problem codes.

/**
 * Returns the applied spec and the draft, each with the hosts of these nodes replaced. Nothing is stored.
 * @throws {ProblemError} `leave.unknown`, `spec.*`
 */
export async function withNewHosts(
  workspace: Workspace,
  hosts: ReadonlyMap<string, NewHost>,
): Promise<{ readonly spec: string; readonly draft: Draft }> {
  const applied = parseSpecOrThrow(await readCurrentSpec(workspace));
  const names = applied.nodes.map(({ name }) => name);
  const node = [...hosts.keys()].find((name) => !names.includes(name));
  if (node !== undefined) throw new ProblemError(problem('leave.unknown', { node, nodes: names }));
  // the NIC and the IPv6 address of the lost host say nothing about the new one
  const replaceHost = (entry: NodeDraft): NodeDraft =>
    hosts.has(entry.name) ? withNodeAddressV6({ ...entry, ...hosts.get(entry.name), interface: '' }, '') : entry;
  const replaceInDraft = (draft: Draft): Draft => ({ ...draft, nodes: draft.nodes.map(replaceHost) });
  const parsed = draftToSpec(replaceInDraft(specToDraft(applied)));
  if ('problems' in parsed) throw new ProblemError(parsed.problems[0].problem);
  return { spec: parsed.text, draft: replaceInDraft(await currentDraft(workspace)) };
}

/** The nodes that earlier runs were to remove or replace. */
async function listRemovedNodes(workspace: Workspace): Promise<string[]> {
  const names: string[] = [];
  for await (const { request } of listPastRuns(workspace)) if (request.operation === 'leave') names.push(...request.nodes);
  return names;
}

/** The named masters that were lost while they joined. Only etcd knows whether such a master has a member to remove. */
async function findLostWhileJoining(
  access: ClusterAccess,
  record: ClusterRecord | undefined,
  names: readonly string[],
  signal: AbortSignal,
): Promise<string[]> {
  const { workspace, spec, connectOptions } = access;
  if (!record?.nodes.some(({ name, etcd, joined }) => etcd && !joined && names.includes(name))) return [];
  const masters = onlyControlPlane(spec);
  const { observed } = await withVault(workspace, access, () =>
    withFleet(masters, connectOptions, signal, (fleet) => observeCluster(masters, fleet, signal)),
  );
  return listLostJoiningMasters(observed, record).filter((name) => names.includes(name));
}

/**
 * Yields the runs that replace lost nodes: one removes those still in the cluster, then an apply joins the hosts that the spec
 * now lists under their names. Take the next run only after the previous one has succeeded.
 */
export async function* replacementRuns(
  options: ClusterAccess & Pick<RunOptions, 'allowUnsigned'>,
  names: readonly string[],
  bundle: string,
  signal: AbortSignal,
): AsyncGenerator<
  { readonly request: AnyRequest; readonly connectOptions: ConnectionContext['connectOptions']; readonly isLast: boolean },
  undefined
> {
  const { workspace, spec, connectOptions, allowUnsigned } = options;
  const record = await readRecord(workspace.dir);
  const pending = findPendingRemovals(names, spec, record, await listRemovedNodes(workspace));
  const nodes = [...new Set([...pending, ...(await findLostWhileJoining(options, record, names, signal))])];
  const apply = await applyRequest(workspace, bundle);
  if (nodes.length > 0) {
    // fail on an unreadable bundle now, before the lost nodes are irreversibly removed
    await readBundleVersion(bundle, signal);
    const successor = { bundle: resolve(bundle), accepted: apply.accepted, allowUnsigned };
    // `gone: 'replaced'`: the hosts are lost, and new ones take their names
    yield { request: { operation: 'leave', nodes, gone: 'replaced', successor }, connectOptions, isLast: false };
  }
  // reload the host keys, because the removal has deleted the lost host's key
  yield {
    request: apply,
    isLast: true,
    connectOptions: { ...connectOptions, hostKeys: await openHostKeys(workspace.knownHosts) },
  };
}
