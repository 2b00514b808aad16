import { changesBetween } from '../../../../shared/cluster/changes.ts';
import { withFrozenDefaults } from '../../../../shared/cluster/frozen-defaults.ts';
import { type ClusterRecord, listJoiningNodes, isDeployed } from '../../../../shared/cluster/record.ts';
import { assembleSite } from '../../../../shared/cluster/site.ts';
import { recordWithoutNodes } from '../../../../shared/operations/remove-node/remove-node.ts';
import type { RemoveNodeRequest } from '../../../../shared/operations/remove-node/request.ts';
import { acceptedFor, unacceptedBlockers } from '../../../../shared/preflight/accept.ts';
import { runChecks } from '../../../../shared/preflight/run.ts';
import { problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec, NodeSpec } from '../../../../shared/spec/cluster-spec.ts';
import { resolveNode } from '../../../../shared/spec/resolve.ts';
import { type Bundle, openBundle } from '../../bundle/bundle.ts';
import { signatureFindings, unsignedBundleAcceptances } from '../../bundle/signature/trust.ts';
import { observeForPreflight } from '../../cluster/observe.ts';
import { retryWithoutFaultyHosts, listWorkerNames } from '../../hosts/faulty-hosts.ts';
import { type Fleet, withFleet } from '../../hosts/fleet.ts';
import { fingerprint, forgetHostKey, type HostKeys } from '../../ssh/host-keys.ts';
import { readRecord } from '../../workspace/record.ts';
import { parseSpecOrThrow } from '../../workspace/spec-text.ts';
import { refuseVersionMismatch } from '../apply/version-mismatch.ts';
import { pickMasterToQuery } from '../existing-cluster.ts';
import type { PrepareContext, Prepare } from '../prepared-run.ts';
import { prepareWithPlanner } from '../cluster-operation.ts';

// Problem codes that begin with `leave.` belong to node removal.

/** The spec and bundle with which replacement hosts join after the lost nodes are removed. */
type Successor = NonNullable<RemoveNodeRequest['successor']>;

/** The inputs of the apply that follows the removal of the lost nodes. */
interface PendingJoin extends Successor {
  /** Includes the replacement hosts. */
  readonly desiredSpec: ClusterSpec;
  /** The record without the lost nodes. */
  readonly record: ClusterRecord;
  /** The joining nodes that have the address of a lost host. */
  readonly atLostAddress: readonly NodeSpec[];
}

export const prepareRemoval: Prepare<RemoveNodeRequest> = async (request, context, signal) => {
  await checkSuccessor(request, context, signal);
  return prepareWithPlanner(request, context, signal);
};

/**
 * Runs preflight on the replacement hosts first, because the removal of the lost (permanently failed) nodes cannot be undone.
 * @throws {ProblemError} whatever would block their join, and `leave.successor-unfit`
 */
async function checkSuccessor(
  { nodes, successor }: RemoveNodeRequest,
  context: PrepareContext,
  signal: AbortSignal,
): Promise<void> {
  const { workspace, connectOptions } = context;
  const storedRecord = await readRecord(workspace.dir);
  const lost = storedRecord?.spec.nodes.filter(({ name }) => nodes.includes(name)) ?? [];
  // the planner refuses names that it does not know
  if (successor === undefined || !isDeployed(storedRecord) || lost.length < nodes.length) return;
  const record = recordWithoutNodes(storedRecord, nodes);
  if (!record.nodes.some(({ master }) => master)) return;
  const desiredSpec = withFrozenDefaults(successor.spec === undefined ? context.spec : parseSpecOrThrow(successor.spec), record);
  const lostIds = lost.map((node) => knownHostId(storedRecord.spec, node));
  const atLostAddress = desiredSpec.nodes.filter(
    (node) => listJoiningNodes(desiredSpec, record).includes(node.name) && lostIds.includes(knownHostId(desiredSpec, node)),
  );
  const hostKeys = allowNewHostKeys(
    connectOptions.hostKeys,
    workspace.knownHosts,
    atLostAddress.map((node) => knownHostId(desiredSpec, node)),
  );
  const bundle = await openBundle(successor.bundle, signal);
  try {
    const joining = { ...successor, desiredSpec, record, atLostAddress };
    await withFleet(desiredSpec, { ...connectOptions, hostKeys }, signal, (fleet) =>
      preflightSuccessors(joining, bundle, fleet, context, signal),
    );
  } catch (error) {
    if (!(error instanceof ProblemError)) throw error;
    throwAll([...error.problems, problem('leave.successor-unfit', { nodes })]); // a replacement host failed preflight
  } finally {
    await bundle.close();
  }
}

/** The problem codes that would still block the apply after the lost nodes are removed. */
const persistentBlockers: readonly string[] = [
  'spec.cannot-change',
  'cluster.row-removed', // a node of the cluster is missing from the spec
  'cluster.left-before', // a host was removed earlier and never cleaned
];

async function preflightSuccessors(
  { desiredSpec, record, atLostAddress, accepted, allowUnsigned = false }: PendingJoin,
  bundle: Bundle,
  connected: Fleet,
  { workspace, who: user, stage: reportStage }: PrepareContext,
  signal: AbortSignal,
): Promise<void> {
  const { uid, practice: isSimulated = false } = workspace.cluster;
  const joining = listJoiningNodes(desiredSpec, record);
  reportStage('survey'); // the hosts are being probed
  const [{ facts, observed }, fleet] = await retryWithoutFaultyHosts(connected, listWorkerNames(desiredSpec), (hosts) =>
    observeForPreflight(desiredSpec, hosts, signal),
  );
  // a lost host is back, and still has this cluster's marker file and node files
  const isOldHost = observed.hosts.some(
    ({ host, mark: marker, signs: nodeFiles }) =>
      marker === uid && nodeFiles.length > 0 && atLostAddress.some(({ name }) => name === host),
  );
  // the removal's planner has better messages for a host that is back, and for a cluster without a reachable master
  if (isOldHost || !record.nodes.some(({ name, master }) => master && facts.has(name))) return;
  throwAll(fleet.unreachable.filter(({ host = '' }) => joining.includes(host)));

  reportStage('check');
  const assumedState = { kind: 'running' } as const;
  const { scope, refused: blockers } = changesBetween({ spec: desiredSpec, record, state: assumedState, observed });
  // the input of the preflight checks: spec, host facts and bundle
  const masterToQuery = pickMasterToQuery(observed, record);
  const site = assembleSite(desiredSpec, uid, facts, bundle.manifest, { record, scope, first: masterToQuery });
  await refuseVersionMismatch({ ...site, spec: record.spec }, record, fleet, signal);
  throwAll(blockers.filter(({ code }) => persistentBlockers.includes(code)));
  const findings = [
    ...(await signatureFindings(bundle, isSimulated)),
    ...runChecks(site).filter((finding) => finding.check === 'bundle' || joining.includes(finding.problem.host ?? '')),
  ];
  const allowed = acceptedFor(bundle.digest, [
    ...accepted,
    ...(allowUnsigned ? unsignedBundleAcceptances(user, bundle.digest) : []),
  ]);
  throwAll(unacceptedBlockers(findings, allowed).map((blocker) => blocker.problem));
}

function knownHostId(spec: ClusterSpec, node: NodeSpec): string {
  const { address, port } = resolveNode(spec, node);
  return `[${address}]:${port}`;
}

/** A reinstalled host has a new host key, so prompt as on first contact. A revoked key stays refused. */
const allowNewHostKeys = (keys: HostKeys, file: string, hostIds: readonly string[]): HostKeys => ({
  ...keys,
  check: (hostId, type, key) => {
    const verdict = keys.check(hostId, type, key);
    return typeof verdict === 'object' && hostIds.includes(hostId) && verdict.changed !== fingerprint(key) ? 'new' : verdict;
  },
  pin: async (hostId, type, key) => {
    if (hostIds.includes(hostId)) await forgetHostKey(file, hostId);
    await keys.pin(hostId, type, key);
  },
});
