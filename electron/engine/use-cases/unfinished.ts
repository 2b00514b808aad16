// Continuing an operation that the record lists as unfinished, whichever copy of the workspace began it.
import { type AnyRecord, isInUse } from '../../../shared/adopt/stored.ts';
import { withUnitedOperations } from '../../../shared/cluster/generation.ts';
import { type ClusterRecord, findUnfinishedSpec, type UnfinishedRun } from '../../../shared/cluster/record.ts';
import { yaml } from '../../../shared/model/text/yaml.ts';
import { type BundleFields, needsBundle } from '../../../shared/operations/bundle-fields.ts';
import type { AnyRequest } from '../../../shared/operations/requests.ts';
import { changeOf, listBlockingRuns, portableRequest, requestOf, leavesOf } from '../../../shared/operations/unfinished/rules.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { withCurrentAccess, withoutLogins } from '../../../shared/spec/with-access.ts';
import { openBundle } from '../bundle/bundle.ts';
import { readReplicas, listReplicaHosts } from '../cluster/replicas.ts';
import { withVault } from '../hosts/connection-context.ts';
import { withFleet } from '../hosts/fleet.ts';
import { loadSpecWithAccess } from '../operations/existing-cluster.ts';
import { readTrustedKeys } from '../ssh/trusted-keys.ts';
import { readAnyRecord } from '../workspace/record.ts';
import type { RunRequest } from '../workspace/journal/request-schema.ts';
import { latestDeployRequest, latestRun, readRunRequest, listPastRuns } from '../workspace/journal/run-request.ts';
import { parseSpecOrThrow } from '../workspace/spec-text.ts';
import { readUnfinishedRuns } from '../workspace/unfinished.ts';
import type { Workspace } from '../workspace/workspace.ts';
import type { AnyAccess, ClusterAccess } from './session.ts';

/**
 * The request of an unfinished run. If another copy of the workspace made it, only its portable part is believed, and the host
 * keys are those that this copy trusts. Undefined if a later release made it, or if only the journal could have it and does not.
 */
export async function readUnfinishedRequest(workspace: Workspace, run: UnfinishedRun): Promise<AnyRequest | undefined> {
  if (run.run === '') {
    for await (const { request, outcome, isOutdated } of listPastRuns(workspace))
      if (leavesOf(request)?.change === changeOf(run)) return outcome === 'success' || isOutdated ? undefined : request;
    return undefined;
  }
  const own = (await workspace.runs()).includes(run.run) ? await readRunRequest(workspace, run.run) : undefined;
  if (own?.operation === run.operation) return own;
  const recorded = requestOf(run);
  const request = recorded && portableRequest(recorded);
  if (request === undefined || !('hosts' in request)) return request;
  const trustedKeys = await readTrustedKeys(workspace.knownHosts);
  return { ...request, hosts: request.hosts.map((host) => ({ ...host, hostKeys: trustedKeys(host.from, host.to) })) };
}

/**
 * The request that `barque resume` continues: this workspace's latest one, unless the cluster has an unfinished operation that
 * comes first.
 * @param bundle the path that the operator gave
 * @throws {ProblemError} `operation.bundle-needed`, `workspace.*`
 */
export async function findRequestToResume(
  access: AnyAccess,
  bundle: string | undefined,
  signal: AbortSignal,
): Promise<RunRequest | undefined> {
  const { workspace } = access;
  const [latest, stored] = [await latestRun(workspace), await readAnyRecord(workspace)];
  if (stored === undefined || !isInUse(stored)) return latest?.request;
  const choose = async (record: AnyRecord) => {
    const runs = await readUnfinishedRuns(workspace, record);
    const newest = runs.findLast(({ isPaused }) => !isPaused);
    // run ids sort by time
    const isLatestFirst =
      latest !== undefined &&
      latest.outcome !== 'success' &&
      latest.run >= (newest?.run ?? '') &&
      listBlockingRuns(latest.request, runs, record, true).length === 0;
    return { record, newest, isLatestFirst };
  };
  // the runner refuses a stale record with a spec anyway, so a run of this workspace is then resumed without a further login
  const own = 'spec' in stored ? await choose(stored) : undefined;
  const { record, newest, isLatestFirst } = own?.isLatestFirst
    ? own
    : await choose(await withMastersOperations(access, stored, signal));
  const request = newest && !isLatestFirst ? await readUnfinishedRequest(workspace, newest) : undefined;
  if (newest === undefined || request === undefined) {
    // another workspace may have finished or undone a restore since its name was typed here
    const mayHaveEnded = !('spec' in record) && newest?.run !== latest?.run;
    return latest && { ...latest.request, ...(mayHaveEnded && 'cluster' in latest.request && { cluster: '' }) };
  }
  return {
    ...request,
    ...(needsBundle(request) && request.bundle === '' && (await findBundleOf(workspace, request, bundle, signal))),
    ...('cluster' in request && { cluster: '' }),
    spec: 'spec' in access && 'spec' in record ? await findSpecToResume(access, request, record) : '',
    by: newest.by,
    skipped: [],
  };
}

async function findSpecToResume(access: ClusterAccess, request: AnyRequest, record: ClusterRecord): Promise<string> {
  const { workspace, spec } = access;
  // an apply's settings are in the record; other runs may have changed the spec since it was requested
  const attempted = request.operation === 'deploy' ? findUnfinishedSpec(record) : undefined;
  // a node that is being replaced is only in the workspace's spec
  const nodeNames = parseSpecOrThrow(await workspace.readSpec()).nodes.map(({ name }) => name);
  return attempted ? yaml(withCurrentAccess(withoutLogins(attempted, spec), spec, nodeNames)) : access.yaml;
}

/** Adds what the reachable masters know. */
async function withMastersOperations(access: AnyAccess, record: AnyRecord, signal: AbortSignal): Promise<AnyRecord> {
  if (!('spec' in access && 'spec' in record))
    return (await (await import('../adopt/inspections.ts')).examineOnce(access, signal)).record;
  const { workspace, connectOptions } = access;
  const [spec, masters] = [await loadSpecWithAccess(workspace, access.spec), listReplicaHosts(record)];
  const nodes = spec.nodes.filter(({ name }) => masters.includes(name));
  const replicas = await withVault(workspace, access, () =>
    withFleet({ ...spec, nodes }, connectOptions, signal, (fleet) => readReplicas(workspace.cluster.uid, masters, fleet, signal)),
  );
  return withUnitedOperations(record, replicas);
}

/** The bundle for another copy's request: the given one, or else this workspace's. With another one, an upgrade would end without having upgraded. */
async function findBundleOf(
  workspace: Workspace,
  { manifest = '' }: BundleFields,
  given: string | undefined,
  signal: AbortSignal,
): Promise<Pick<BundleFields, 'bundle' | 'accepted'>> {
  const { bundle = '', accepted = [] } = (await latestDeployRequest(workspace)) ?? (await workspace.readDraft()) ?? {};
  // earlier releases recorded no digest
  if (given !== undefined && manifest === '') return { bundle: given, accepted };
  const opened = await (given === undefined ? openBundle(bundle, signal).catch(() => undefined) : openBundle(given, signal));
  await opened?.close();
  if (opened?.digest !== manifest) throw new ProblemError(problem('operation.bundle-needed', { manifest }));
  return { bundle: given ?? bundle, accepted };
}
