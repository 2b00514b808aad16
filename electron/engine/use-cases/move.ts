import { formatBackupName } from '../../../shared/cluster/backups/backup.ts';
import type { ClusterRecord } from '../../../shared/cluster/record.ts';
import type { EndpointId } from '../../../shared/components/chosen.ts';
import { limits } from '../../../shared/model/limits.ts';
import { addressOrName } from '../../../shared/model/scalars.ts';
import { yaml } from '../../../shared/model/text/yaml.ts';
import {
  type AddressEntry,
  type AddressList,
  listProblem,
  parseAddressList,
  vipName,
} from '../../../shared/operations/move/address-list.ts';
import type { MoveRequest } from '../../../shared/operations/move/request.ts';
import { buildOtherEndpoint, isRollingMove } from '../../../shared/operations/move/rolling/choose.ts';
import { type AnyMoveRequest, anyMoveRequest } from '../../../shared/operations/move/rolling/request.ts';
import {
  applyEntries,
  changesNodeAddress,
  checkTargets,
  chooseStrategy,
  hasTargets,
  listUnmovedNodes,
  locationOf,
  type Targets,
  withTargets,
} from '../../../shared/operations/move/targets.ts';
import { changeOf, listOpenRuns } from '../../../shared/operations/unfinished/rules.ts';
import { problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { normalizeInput } from '../../../shared/spec/draft/normalize.ts';
import { decodeFile } from '../../../shared/spec/import/decode-file.ts';
import { withVault } from '../hosts/connection-context.ts';
import { loadSpecWithAccess } from '../operations/existing-cluster.ts';
import { readTrustedKeys } from '../ssh/trusted-keys.ts';
import { nameAddresses } from '../operations/move/locate.ts';
import { readMovableRecord } from '../operations/move/prepare.ts';
import {
  findUnfinishedRollingMove,
  hasOtherIpv6,
  isClusterRunning,
  type RollingOptions,
  rollingRequest,
} from '../operations/move/rolling-request.ts';
import { readUpToLimit } from '../util/read-up-to-limit.ts';
import { listPastRuns } from '../workspace/journal/run-request.ts';
import { hasChangedHosts } from '../workspace/record.ts';
import { parseSpecOrThrow } from '../workspace/spec-text.ts';
import type { Workspace } from '../workspace/workspace.ts';
import type { ClusterAccess } from './session.ts';
import { readUnfinishedRequest } from './unfinished.ts';
import { isControlPlane } from '../../../shared/spec/roles.ts';

// `barque move` changes the IP addresses of a cluster's nodes and of its API endpoint. "Move" means such an address change here.

/** The new addresses that the operator entered. They take precedence over those in the spec. */
export interface MoveInput extends Pick<MoveRequest, 'skipUnreachable'>, RollingOptions {
  readonly list?: string | undefined;
  /** Each as `OLD/24=NEW/24`. */
  readonly prefixes?: readonly string[];
  /** The endpoint's new address. */
  readonly vip?: string | undefined;
  readonly endpointKind?: EndpointId | undefined;
  /** Called if lines of the list have an address and change nothing. */
  readonly onUnusedLines?: (lines: number[]) => void;
}

/**
 * Builds the request for an address change: a rolling update if the cluster is up and can stay up, and otherwise all addresses at
 * once. An unfinished change is resumed: the same input, or none, gives the same request.
 * @throws {ProblemError} `move.*`, `spec.*`, `ssh.*`
 */
export async function moveRequest(access: ClusterAccess, input: MoveInput, signal: AbortSignal): Promise<AnyMoveRequest> {
  const { workspace, connectOptions } = access;
  const { skipUnreachable = false, discardEdits = false } = input;
  const record = await readMovableRecord(workspace);
  const recorded = await findRecordedMove(workspace, record);
  const unfinished = recorded ? (isAllAtOnce(recorded) ? recorded : undefined) : await findUnfinishedMove(workspace, record);
  const spec = await loadSpecWithAccess(workspace, access.spec);
  const initial = await listInitialTargets(access, record, unfinished);
  const search = { spec, hosts: initial.hosts, connectOptions, skipUnreachable };
  const list = parseInput(input, record);
  const entries = await withVault(workspace, access, () => nameAddresses(list.entries, search, signal));
  const { targets, problems, unchanged } = applyEntries(initial, entries, await readAddressHistory(workspace, record));
  throwAll(problems);
  // nothing has answered at the address of a line that is left out
  const named = new Set(entries.map(({ line }) => line));
  const unanswered = list.entries.map(({ line }) => line).filter((line) => !named.has(line));
  const unused = [...new Set([...list.ignored, ...unanswered, ...unchanged])].sort((a, b) => a - b);
  if (unused.length > 0) input.onUnusedLines?.(unused);
  const endpoint = chooseEndpoint(record.spec.endpoint, access.spec.endpoint, input, targets);
  const changesKind = endpoint.kind !== record.spec.endpoint.kind;
  const from = changesKind ? endpoint.address : targets.endpoint.from;
  const checked = { hosts: targets.hosts, endpoint: { from, to: endpoint.address } };
  throwAll(checkTargets({ ...record.spec, endpoint }, checked));
  parseSpecOrThrow(yaml(withTargets({ ...record.spec, endpoint }, checked)));

  const unfinishedRolling =
    recorded === undefined
      ? await findUnfinishedRollingMove(workspace, record)
      : recorded.operation === 'move'
        ? undefined
        : recorded;
  const strategy = unfinished?.strategy ?? chooseStrategy(record, targets);
  const canBeRolling = strategy === 'all-at-once' && unfinished === undefined && isRollingMove(record, targets);
  const isClusterUp = () =>
    withVault(workspace, access, () => isClusterRunning(withTargets(spec, targets), record, targets, connectOptions, signal));
  // a rolling address change cannot be finished once the hosts are elsewhere, or etcd has no quorum without the moving master
  const movesMaster = unfinishedRolling?.operation === 'move-nodes' && strategy === 'all-at-once';
  const isOvertaken =
    unfinishedRolling !== undefined && (movesMaster || !isRollingMove(record, targets)) && !(await isClusterUp());
  if ((unfinishedRolling && !isOvertaken) || changesKind || (canBeRolling && (await isClusterUp()))) {
    const namesEndpoint = input.endpointKind !== undefined || entries.some((entry) => 'name' in entry && entry.name === vipName);
    return rollingRequest(workspace, record, { hosts: targets.hosts, endpoint, namesEndpoint }, input, unfinishedRolling);
  }
  if (
    strategy === undefined &&
    !(await withVault(workspace, access, () => hasOtherIpv6(spec, access.spec, connectOptions, signal)))
  )
    throw new ProblemError(problem('move.nothing', {}));
  const findEarlier = (name: string) =>
    unfinishedRolling?.hosts.find((host) => host.name === name && changesNodeAddress(host))?.from;
  const requestedAt = unfinished?.requestedAt ?? formatBackupName(new Date());
  return {
    operation: 'move',
    requestedAt,
    strategy: strategy ?? 'all-at-once',
    ...targets,
    // etcd may still have the address that the master had before the rolling change
    hosts: targets.hosts.map((host) =>
      changesNodeAddress(host) ? host : { ...host, from: findEarlier(host.name) ?? host.from },
    ),
    skipUnreachable,
    discardEdits,
  };
}

type Endpoint = ClusterSpec['endpoint'];

/**
 * Builds the new API endpoint. If its kind stays the same, only its address changes.
 * @throws {ProblemError} `move.endpoint-unsupported`, `move.unsupported`
 */
function chooseEndpoint(current: Endpoint, given: Endpoint, { endpointKind }: MoveInput, targets: Targets): Endpoint {
  const kind = endpointKind ?? given.kind;
  const { from, to: address } = targets.endpoint;
  if (kind === current.kind) return { ...current, address };
  const other = buildOtherEndpoint(current, {
    ...(kind === given.kind ? given : { kind }),
    ...(address !== from && { address }),
  });
  if ('refused' in other) throw new ProblemError(other.refused);
  return other.endpoint;
}

/** @throws {ProblemError} `move.list` */
function parseInput({ list = '', prefixes = [], vip = '' }: MoveInput, { nodes }: ClusterRecord): Omit<AddressList, 'problems'> {
  const { entries, problems, ignored } = parseAddressList(list, nodes);
  throwAll(problems);
  const options = prefixes.map((text): AddressEntry => {
    const [entry, other] = parseAddressList(text, []).entries;
    if (entry?.kind !== 'prefix' || other) throw new ProblemError(listProblem(0, 'one-prefix', text));
    return { ...entry, line: 0 };
  });
  const to = normalizeInput(vip);
  if (to !== '' && !addressOrName.safeParse(to).success) throw new ProblemError(listProblem(0, 'not-an-address', to));
  const endpoint = to === '' ? [] : [{ line: 0, kind: 'named', name: vipName, to } as const];
  return { entries: [...options, ...entries, ...endpoint], ignored };
}

/** Tells whether the cluster may have had an address. An unfinished change may have been begun in another copy of the workspace. */
async function readAddressHistory(workspace: Workspace, record: ClusterRecord): Promise<(address: string) => boolean> {
  if (listUnmovedNodes(record).length > 0) return () => true;
  const addresses = new Set<string>();
  for await (const { request } of listPastRuns(workspace)) {
    const { data: move } = anyMoveRequest.safeParse(request);
    for (const { from } of move?.hosts ?? []) addresses.add(from.address).add(from.nodeAddress);
    if (move?.operation === 'move') addresses.add(move.endpoint.from);
    if (move?.operation === 'change-endpoint') addresses.add(move.endpoint.from.address);
  }
  return (address) => addresses.has(address);
}

const isAllAtOnce = (request: AnyMoveRequest): request is MoveRequest =>
  request.operation === 'move' && request.strategy === 'all-at-once';

/** The move that the record lists as unfinished. After its pause, an all-at-once move is followed by another request. */
async function findRecordedMove(workspace: Workspace, record: ClusterRecord): Promise<AnyMoveRequest | undefined> {
  const run = listOpenRuns(record).findLast((one) => changeOf(one) === 'addresses');
  const { data: request } = anyMoveRequest.safeParse(run && (await readUnfinishedRequest(workspace, run)));
  return request?.operation === 'move' && run?.isPaused ? undefined : request;
}

/** The latest all-at-once address change by the journal, for one that an earlier release began, or that stopped before its first step. */
async function findUnfinishedMove(workspace: Workspace, record: ClusterRecord): Promise<MoveRequest | undefined> {
  const hasUnmovedMaster = listUnmovedNodes(record).some(isControlPlane);
  for await (const { run, request, outcome } of listPastRuns(workspace)) {
    if (request.operation !== 'move') {
      // a rolling address change can start only after an all-at-once one has finished
      if (anyMoveRequest.safeParse(request).success && (await hasChangedHosts(workspace, run))) return undefined;
      if (outcome === 'success' && !hasUnmovedMaster) return undefined;
    } else if (await hasChangedHosts(workspace, run)) {
      // the record is saved just before the journal ends
      const isFinished = outcome === 'success' || (hasTargets(record, request) && !hasUnmovedMaster);
      return isFinished || request.strategy !== 'all-at-once' ? undefined : request;
    }
  }
  return undefined;
}

/** Maps each node and the endpoint from its recorded address to its address in the given spec. */
async function listInitialTargets(
  { workspace, spec }: ClusterAccess,
  record: ClusterRecord,
  unfinished: Targets | undefined,
): Promise<Targets> {
  const trustedKeys = await readTrustedKeys(workspace.knownHosts);
  const [stored, given] = [parseSpecOrThrow(await workspace.readSpec()), spec].map(
    ({ nodes }) => new Map(nodes.map((node) => [node.name, locationOf(node)])),
  );
  const earlier = new Map(unfinished?.hosts.map((host) => [host.name, host]));
  return {
    hosts: record.spec.nodes.map((node) => {
      const { name } = node;
      const recorded = locationOf(node);
      const { from = recorded, hostKeys = trustedKeys(recorded, stored?.get(name) ?? recorded) } = earlier.get(name) ?? {};
      return { name, from, to: given?.get(name) ?? recorded, hostKeys };
    }),
    endpoint: {
      from: unfinished?.endpoint.from ?? record.spec.endpoint.address,
      to: (spec.endpoint.kind === record.spec.endpoint.kind ? spec : record.spec).endpoint.address,
    },
  };
}

/** Reads a list of new addresses from a file, in any encoding of Windows or Excel. @throws {ProblemError} `move.list` */
export async function readAddressList(source: string | AsyncIterable<Buffer>, signal: AbortSignal): Promise<string> {
  const content = typeof source === 'string' ? await readFile(source, signal) : await readStream(source);
  if ('size' in content) throw new ProblemError(listProblem(0, 'too-long'));
  const decoded = decodeFile(content);
  if (!('text' in decoded)) throw new ProblemError(listProblem(0, 'not-text'));
  return decoded.text;
}

const readFile = (path: string, signal: AbortSignal) =>
  readUpToLimit(path, limits.fileBytes, signal).catch((error: unknown) => {
    signal.throwIfAborted();
    const reason = error instanceof Error && 'code' in error ? String(error.code) : String(error);
    throw new ProblemError(listProblem(0, 'unreadable', `${reason} ${path}`));
  });

async function readStream(stream: AsyncIterable<Buffer>): Promise<Buffer | { readonly size: number }> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of stream) {
    if ((size += chunk.length) > limits.fileBytes) return { size };
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
