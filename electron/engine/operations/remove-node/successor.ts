import { changesBetween } from '../../../../shared/cluster/changes.ts';
import { withFrozenDefaults } from '../../../../shared/cluster/frozen-defaults.ts';
import { type ClusterRecord, joiningIn } from '../../../../shared/cluster/record.ts';
import { siteOf } from '../../../../shared/cluster/site.ts';
import { without } from '../../../../shared/operations/remove-node/leave.ts';
import type { LeaveRequest } from '../../../../shared/operations/remove-node/request.ts';
import { acceptedFor, unacceptedBlockers } from '../../../../shared/preflight/accept.ts';
import { runChecks } from '../../../../shared/preflight/run.ts';
import { problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec, NodeSpec } from '../../../../shared/spec/cluster-spec.ts';
import { resolveNode } from '../../../../shared/spec/resolve.ts';
import { type Bundle, openBundle } from '../../bundle/bundle.ts';
import { signatureFindings, unsignedAllowed } from '../../bundle/signature/trust.ts';
import { observeForPreflight } from '../../cluster/observe.ts';
import { withoutFaulty, workersOf } from '../../hosts/faulty-hosts.ts';
import { type Fleet, withFleet } from '../../hosts/fleet.ts';
import { fingerprint, forgetHostKey, type HostKeys } from '../../ssh/host-keys.ts';
import { readRecord } from '../../workspace/record.ts';
import { specIn } from '../../workspace/spec-text.ts';
import { refuseOtherVersion } from '../apply/other-version.ts';
import { firstAsked } from '../first-asked.ts';
import type { PrepareContext, Prepare } from '../prepared-run.ts';
import { prepareWithPlanner } from '../cluster-operation.ts';

type Successor = NonNullable<LeaveRequest['successor']>;

/** The apply after a replacement, as it will be once the lost nodes have left. */
interface Joining extends Successor {
  readonly wanted: ClusterSpec;
  /** Without the lost nodes. */
  readonly record: ClusterRecord;
  /** The rows that have the address of a lost host. */
  readonly inPlace: readonly NodeSpec[];
}

export const prepareRemoval: Prepare<LeaveRequest> = async (request, context, signal) => {
  await checkSuccessor(request, context, signal);
  return prepareWithPlanner(request, context, signal);
};

/**
 * Connects to the hosts that replace lost ones and checks them, while the lost ones can still come back.
 * @throws {ProblemError} what would refuse their join, and `leave.successor-unfit`
 */
async function checkSuccessor({ nodes, successor }: LeaveRequest, context: PrepareContext, signal: AbortSignal): Promise<void> {
  const { workspace, reach } = context;
  const before = await readRecord(workspace.dir);
  const lost = before?.spec.nodes.filter(({ name }) => nodes.includes(name)) ?? [];
  // the planner refuses names that it does not know
  if (successor === undefined || before?.stage !== 'standing' || lost.length < nodes.length) return;
  const record = without(before, nodes);
  if (!record.nodes.some(({ master }) => master)) return;
  const wanted = withFrozenDefaults(successor.spec === undefined ? context.spec : specIn(successor.spec), before);
  const lostIds = lost.map((row) => hostIdOf(before.spec, row));
  const inPlace = wanted.nodes.filter(
    (row) => joiningIn(wanted, record).includes(row.name) && lostIds.includes(hostIdOf(wanted, row)),
  );
  const hostKeys = askingAgain(
    reach.hostKeys,
    workspace.knownHosts,
    inPlace.map((row) => hostIdOf(wanted, row)),
  );
  const bundle = await openBundle(successor.bundle, signal);
  try {
    const joining = { ...successor, wanted, record, inPlace };
    await withFleet(wanted, { ...reach, hostKeys }, signal, (fleet) => check(joining, bundle, fleet, context, signal));
  } catch (error) {
    if (!(error instanceof ProblemError)) throw error;
    throwAll([...error.problems, problem('leave.successor-unfit', { nodes })]);
  } finally {
    await bundle.close();
  }
}

/** Those refusals of an apply that the removal of the lost nodes does not end. */
const lasting: readonly string[] = ['spec.cannot-change', 'cluster.row-removed', 'cluster.left-before'];

async function check(
  { wanted, record, inPlace, accepted, allowUnsigned = false }: Joining,
  bundle: Bundle,
  reached: Fleet,
  { workspace, who, stage }: PrepareContext,
  signal: AbortSignal,
): Promise<void> {
  const { uid, practice = false } = workspace.cluster;
  const joining = joiningIn(wanted, record);
  stage('survey');
  const [{ facts, observed }, fleet] = await withoutFaulty(reached, workersOf(wanted), (hosts) =>
    observeForPreflight(wanted, hosts, signal),
  );
  const isOldHost = observed.hosts.some(
    ({ host, mark, signs }) => mark === uid && signs.length > 0 && inPlace.some(({ name }) => name === host),
  );
  // the removal refuses both, and says why
  if (isOldHost || !record.nodes.some(({ name, master }) => master && facts.has(name))) return;
  throwAll(fleet.unreachable.filter(({ host = '' }) => joining.includes(host)));

  stage('check');
  const { scope, refused } = changesBetween({ spec: wanted, record, state: { kind: 'standing' }, observed });
  const site = siteOf(wanted, uid, facts, bundle.manifest, { record, scope, first: firstAsked(observed, record) });
  await refuseOtherVersion({ ...site, spec: record.spec }, fleet, signal);
  throwAll(refused.filter(({ code }) => lasting.includes(code)));
  const findings = [
    ...(await signatureFindings(bundle, practice)),
    ...runChecks(site).filter((one) => one.check === 'bundle' || joining.includes(one.problem.host ?? '')),
  ];
  const allowed = acceptedFor(bundle.digest, [...accepted, ...(allowUnsigned ? unsignedAllowed(who, bundle.digest) : [])]);
  throwAll(unacceptedBlockers(findings, allowed).map((blocker) => blocker.problem));
}

function hostIdOf(spec: ClusterSpec, row: NodeSpec): string {
  const { address, port } = resolveNode(spec, row);
  return `[${address}]:${port}`;
}

/** A new system at the address of a lost host has another key. That is asked about as on a first contact; a revoked one stays refused. */
const askingAgain = (keys: HostKeys, file: string, hostIds: readonly string[]): HostKeys => ({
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
