import { checkEncryptionKeys, findKeysAt } from '../../../shared/adopt/encryption.ts';
import { kubeletUnit, staticPodNames } from '../../../shared/adopt/layout.ts';
import {
  apiVersionOf,
  etcdVersionOf,
  hasEtcdLeader,
  isMaster,
  type DiscoveredCluster,
  type ObservedHost,
} from '../../../shared/adopt/observed.ts';
import { swapMemberScript } from '../../../shared/adopt/scripts.ts';
import type { AdoptedBackup } from '../../../shared/adopt/stored.ts';
import { formatBackupName, parseBackupTime, snapshotTimeoutSeconds } from '../../../shared/cluster/backups/backup.ts';
import { type Problem, problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import type { Node } from '../node/node.ts';
import { uploadBlob, put, read, statPaths } from '../node/verbs.ts';
import { concurrently } from '../util/concurrently.ts';
import { readBackupKey, snapshotFile, listBackupEntries } from '../workspace/backups/backups.ts';
import { readSnapshotKeys } from '../workspace/backups/save-snapshot.ts';
import { decryptChunks } from '../workspace/backups/sealed-file.ts';
import { etcdClient } from './etcd.ts';
import { readEncryptionConfig } from './inspect-host.ts';
import { readBackupKeys } from './store.ts';
import {
  type AdoptedContext,
  type AdoptedPlan,
  type AdoptedStep,
  isControlPlane,
  stepsOn,
  unreachableProblems,
} from './planning.ts';
import { awaitReady, commandFailed, makeWorkDirectory, mustRun, stopPods, systemctl } from './host-commands.ts';
import * as kinds from '../../../shared/adopt/steps.ts';
import type { RequestOf } from '../../../shared/operations/requests.ts';
import { noticeTexts } from '../../../shared/adopt/notices.ts';
import type { CleanupStep } from '../../../shared/operations/operation.ts';
import { changeOf, requestOf, describeUnfinished } from '../../../shared/operations/unfinished/rules.ts';
import { stepId } from '../../../shared/plan/step-draft.ts';
import type { StepKind } from '../../../shared/plan/step-kind.ts';
import { clearNospaceAlarm } from '../../../shared/operations/planner/etcd-maintenance.ts';
import { checkEtcdVersion } from '../../../shared/operations/restore/guards.ts';
import { restoreImpact } from '../../../shared/operations/restore/impact.ts';
import { snapshotRestoreArgs } from '../../../shared/operations/restore/new-member.ts';
import { orderRestore, type RestoreStages } from '../../../shared/operations/restore/order.ts';
import * as steps from '../../../shared/plan/steps/backup.ts';
import { disarm } from '../../../shared/plan/steps/etcd.ts';
import { findTool, type MemberHost, type Tool, toolCommand, refuseUnrestorable } from './restore-tool.ts';

/** Inside the data directory, which may be a file system of its own: the restored member is then moved by a rename. */
const workDirectoryOf = ({ etcd }: MemberHost): string => `${etcd.dataDirectory}/barque-restore`;

/** In a restored member's directory: the time of the request that restored it. It moves with the data, so it cannot be wrong. */
const markerIn = (directory: string): string => `${directory}/member/barque-restore`;
const keptDirectory = ({ etcd }: MemberHost, time: number): string =>
  `${etcd.dataDirectory}/barque-before-restore-${formatBackupName(new Date(time))}`;

const listMembers = ({ hosts }: DiscoveredCluster): MemberHost[] =>
  hosts.filter((host): host is MemberHost => host.etcd !== undefined);

/**
 * Plans the restore of a backup on the cluster's etcd members. Every member restores the snapshot beside its data before anything
 * is stopped, so a full disk or a damaged snapshot causes no outage. A resumed restore keeps the members that it has restored, and
 * what was written to them since.
 * @throws {ProblemError} `restore.not-named`, `restore.unknown-backup`, `adopt.cannot-restore`, `adopt.encryption-key`, `backup.corrupt`, and those of unreachable masters
 */
export async function planRestore(context: AdoptedContext, asked: RequestOf<'restore'>): Promise<AdoptedPlan> {
  const { workspace, cluster, unfinished, nodeOf } = context;
  const { name } = workspace.cluster;
  if (asked.backup === undefined) throw new ProblemError(problem('restore.adopted-needs-backup', {}));
  if (asked.cluster !== name) throw new ProblemError(problem('restore.not-named', { typed: asked.cluster, name }));
  const earlier = unfinished.find((run) => changeOf(run) === 'data');
  const begun = earlier && requestOf(earlier);
  const request =
    begun?.operation === 'restore' && begun.backup === asked.backup ? { ...asked, requestedAt: begun.requestedAt } : asked;
  const isRestored = async (host: MemberHost, signal: AbortSignal) =>
    (await nodeOf(host).request([read(markerIn(host.etcd.dataDirectory), 100)], signal))[0]?.toString() === request.requestedAt;
  const members = listMembers(cluster);
  const restored = await Promise.all(members.map((host) => isRestored(host, context.signal)));
  const pending = members.filter((_, index) => !restored[index]);
  const onlyStarts = members.length > 0 && pending.length === 0;
  const missing = missingMasterProblems(cluster);
  if (!onlyStarts && missing.length > 0)
    throwAll([...missing, ...(earlier ? [describeUnfinished(earlier, context.record)] : warnOfSurvivors(cluster))]);
  const { steps: prepare = [], ...prepared } = onlyStarts ? {} : await planPreparation(context, request, pending);
  const keptOn = (host: MemberHost) => keptDirectory(host, earlier?.startedAt ?? context.startedAt);
  const swap = async (node: Node, host: MemberHost, signal: AbortSignal) => {
    const directory = workDirectoryOf(host);
    if (!(await isRestored(host, signal))) await swapMember(node, host, `${directory}/data/member`, keptOn(host), signal);
    await mustRun(node, 'rm', 300, ['rm', '-rf', directory], signal);
  };
  const awaitHost = (node: Node, host: ObservedHost, signal: AbortSignal) => awaitReady(node, cluster, host, signal);
  const { cleanup = [], ...common } = planSwaps(context, kinds.swapData, pending, swap, keptOn, {
    prepare,
    checkEtcd: clearNospace(members),
    serveApi: stepsOn(context, ['control-plane', kinds.awaitReady], cluster.hosts.filter(isControlPlane), awaitHost),
    restartKubelets: restartKubelets(context),
  });
  // the copies have the cluster's Secrets, and take the disk space that may have been lacking
  const removals = removeCopies(context, pending).map((step) => whenFailed(step, kinds.prepareRestore, kinds.swapData));
  return {
    ...common,
    ...prepared,
    request,
    cleanup: [...cleanup, ...removals],
    describeImpact: (plan) => ({
      ...(!onlyStarts && { ...restoreImpact(request, plan), interrupted: noticeTexts['api-down'] }),
      kept: keptByRestore,
      // three control planes that start at once take longer than one that restarts
      seconds: plan.typicalSeconds + 30,
    }),
  };
}

/**
 * A snapshot keeps the NOSPACE alarm, under which no API server becomes ready. It is cleared only through a member that reports it
 * now, whose client is known to work; otherwise a resumed run finds it.
 */
function clearNospace(members: readonly MemberHost[]): AdoptedStep[] {
  const host = members.find(({ etcdStatus }) => etcdStatus?.ok && etcdStatus.alarms.includes('NOSPACE'));
  const pki = host && etcdClient(host, host.etcd);
  if (!pki || !host.etcdStatus?.ok) return [];
  const resources = clearNospaceAlarm(host.layout, pki, members.length, host.etcdStatus.sizeBytes);
  return [{ phase: 'etcd', kind: disarm, node: host.entry, resources }];
}

/** Names the members that answer without a quorum. */
function warnOfSurvivors({ hosts }: DiscoveredCluster): Problem[] {
  const survivors = hosts.flatMap(({ entry, etcdStatus }) => (etcdStatus?.ok ? [entry.name] : []));
  return survivors.length > 0 && !hosts.some(hasEtcdLeader)
    ? [problem('restore.adopted-survivor-newer', { hosts: survivors })]
    : [];
}

const keptByRestore = {
  en: 'The data in persistent volumes, which is not restored, and etcd’s current data, next to the restored data.',
  zh: '持久卷中的数据（不会恢复），以及 etcd 当前的数据（保留在恢复后的数据旁）。',
};

/** Plans the way back from an unfinished restore. It does not wait for the API: the previous data may be why there was a restore. */
export function planUndo(context: AdoptedContext): AdoptedPlan {
  const { cluster, unfinished, startedAt } = context;
  const earlier = unfinished.find((run) => changeOf(run) === 'data');
  if (earlier === undefined) throw new ProblemError(problem('adopt.nothing-to-undo', {}));
  const keptOn = (host: MemberHost) => keptDirectory(host, earlier.startedAt);
  const members = listMembers(cluster);
  const swapped = members.filter((host) => host.keptData.includes(keptOn(host)));
  const swapBack = async (node: Node, host: MemberHost, signal: AbortSignal) => {
    const [[kept]] = await node.request([statPaths([keptOn(host)])], signal);
    if (kept?.type === 'directory') await swapMember(node, host, keptOn(host), keptDirectory(host, startedAt), signal);
  };
  return planSwaps(context, kinds.swapBack, swapped, swapBack, keptOn, {
    removeCopies: removeCopies(context, members),
    restartKubelets: swapped.length > 0 ? restartKubelets(context) : [],
  });
}

/**
 * Stops the control plane, changes the data of these members, and starts it. After a failure every host that can be reached is
 * started again: all with their previous data, or, once one has begun to change it, all with the new.
 */
function planSwaps(
  context: AdoptedContext,
  kind: StepKind,
  members: readonly MemberHost[],
  swap: (node: Node, host: MemberHost, signal: AbortSignal) => Promise<void>,
  keptOn: (host: MemberHost) => string,
  otherStages: RestoreStages<AdoptedStep>,
): AdoptedPlan {
  const { cluster } = context;
  const controlPlane = cluster.hosts.filter(isControlPlane);
  const missing = missingMasterProblems(cluster);
  let isSwapping = false;
  const swapFirst = (...args: Parameters<typeof swap>) => {
    isSwapping = true;
    return swap(...args);
  };
  const start = (node: Node, host: ObservedHost, signal: AbortSignal) =>
    systemctl(node, ['start', '--no-block', ...unitsOf(host)], signal);
  const revive = async (node: Node, host: ObservedHost, signal: AbortSignal) => {
    const member = members.find(({ entry }) => entry === host.entry);
    if (isSwapping && member) await swap(node, member, signal);
    await start(node, host, signal);
  };
  const stopped = members.length > 0 ? controlPlane : [];
  return {
    steps: orderRestore({
      stop: stepsOn(context, ['control-plane', steps.stopControlPlane], stopped, stop),
      replaceData: stepsOn(context, ['etcd', kind], members, swapFirst, (host) => [keptOn(host)]),
      // the kubelet starts the API server too
      startEtcd: stepsOn(context, ['control-plane', steps.startControlPlane], controlPlane, start),
      ...otherStages,
    }),
    cleanup: stepsOn(context, ['control-plane', steps.startControlPlane], stopped, revive).map((step) =>
      whenFailed(step, steps.stopControlPlane, steps.startControlPlane),
    ),
    leftOut: unreachableProblems(cluster),
    extension: {
      // a missing master may have other data than the rest, so the operation stays unfinished
      verdict: (result) =>
        result.outcome === 'success' && missing.length > 0 ? { ...result, outcome: 'failed', problems: missing } : result,
    },
  };
}

/** Makes a step a clean-up for its host. */
const whenFailed = (step: AdoptedStep, after: StepKind, unless: StepKind): CleanupStep<AdoptedStep['node']> => ({
  ...step,
  target: { name: `${step.node.name}@cleanup` },
  timeoutSeconds: 600,
  ifStarted: stepId(after, step.node),
  unlessSucceeded: stepId(unless, step.node),
});

const removeCopies = (context: AdoptedContext, members: readonly MemberHost[]): AdoptedStep[] =>
  stepsOn(context, ['etcd', steps.clearSnapshot], members, (node, host, signal) =>
    mustRun(node, 'rm', 300, ['rm', '-rf', workDirectoryOf(host)], signal),
  );

const restartKubelets = (context: AdoptedContext): AdoptedStep[] =>
  stepsOn(
    context,
    ['workers', steps.restartKubelet],
    context.cluster.hosts.filter((host) => !unitsOf(host).includes(kubeletUnit) && host.probe.units.get(kubeletUnit)?.isActive),
    (node, _, signal) => systemctl(node, ['restart', kubeletUnit], signal),
  );

async function swapMember(node: Node, host: MemberHost, source: string, kept: string, signal: AbortSignal): Promise<void> {
  // a host that has rebooted since it was stopped runs its member again
  await stop(node, host, signal);
  await mustRun(node, 'mv', 300, swapMemberScript(host.etcd.dataDirectory, source, kept), signal);
}

/** Checks that the backup fits the cluster, and plans its restore beside the data of these members. */
async function planPreparation(
  context: AdoptedContext,
  { backup: name = '', requestedAt }: RequestOf<'restore'>,
  pending: readonly MemberHost[],
): Promise<Pick<AdoptedPlan, 'steps' | 'notices' | 'warnings'>> {
  const { workspace, cluster, authority, nodeOf, signal } = context;
  const entries = (await listBackupEntries(workspace)).toReversed();
  throwAll(entries.flatMap((entry) => (entry.name === name && entry.damage ? [entry.damage] : [])));
  const backups = entries.flatMap(({ backup: one }) => (one && 'authority' in one && one.authority === authority ? [one] : []));
  const backup = backups.find((one) => one.name === name);
  if (backup === undefined)
    throw new ProblemError(problem('restore.unknown-backup', { name, known: backups.slice(0, 10).map((one) => one.name) }));
  const key = await readBackupKey(workspace, name);
  if (key === undefined) throw new ProblemError(problem('restore.no-key', { name }));
  const members = listMembers(cluster);
  refuseMismatch(cluster, members, backup);
  throwAll(checkEtcdVersion(backup.etcd.version, members.map(etcdVersionOf)));
  const file = snapshotFile(workspace, name, key, backup.snapshot);
  const usedKeys = await readSnapshotKeys(file, signal);
  if (usedKeys === undefined)
    throw new ProblemError(problem('backup.corrupt', { name, path: file.path, reason: 'the checksum does not match' }));
  const configs = await Promise.all(
    cluster.hosts.filter(isMaster).map((host) => readEncryptionConfig(nodeOf(host), host, signal)),
  );
  const keysThen = (await readBackupKeys(workspace, name)) ?? findKeysAt(configs, parseBackupTime(name));
  const { blockers, risks } = checkEncryptionKeys(configs, usedKeys, keysThen);
  throwAll(blockers);
  const tools = await concurrently(members, members.length, async (host) => ({
    ...host,
    ...(await findTool(nodeOf(host), host, signal)),
  }));
  const canBump = tools.every((host) => host.canBump);
  const etcd = {
    peers: members.map((host) => host.etcd),
    token: `barque-${requestedAt}`,
    revisionBump: canBump ? revisionBump(backup, parseBackupTime(requestedAt)) : 0n,
  };
  const prepare = async (node: Node, host: MemberHost & { readonly tool: Tool }, abort: AbortSignal) => {
    const directory = workDirectoryOf(host);
    const { digest, size } = backup.snapshot;
    await makeWorkDirectory(node, directory, 2 * size, abort);
    await node.request([uploadBlob(digest, 'none', { size, open: () => decryptChunks(file) }, directory)], abort);
    const args = snapshotRestoreArgs(etcd, host.etcd, `${directory}/${digest.replace('sha256:', '')}`, `${directory}/data`);
    const command = toolCommand(host, host.tool, args, directory);
    await mustRun(node, `${host.tool.name} snapshot restore`, snapshotTimeoutSeconds(size, 300), command, abort);
    await node.request([put(markerIn(`${directory}/data`), 0o600, Buffer.from(requestedAt), 'secret')], abort);
  };
  const hosts = tools.filter(({ entry }) => pending.some((host) => host.entry === entry));
  return {
    steps: stepsOn(context, ['distribute', kinds.prepareRestore], hosts, prepare, () => [name]),
    notices: canBump ? [] : ['revision-not-bumped'],
    warnings: [...(context.isResumed ? [] : warnOfSurvivors(cluster)), ...risks],
  };
}

/** Raises the revision to ten for each millisecond since 1970: above any that clients have seen, also after earlier restores. */
const revisionBump = ({ etcd }: AdoptedBackup, now: number): bigint => BigInt(Math.max(1e9, now * 10 - Number(etcd.revision)));

/**
 * A master that keeps running would serve the old data from its cache, and a host without roles may be one. An address that only
 * etcd has named may be a removed member's; the members are compared with the backup's.
 */
export const missingMasterProblems = ({ unreachable }: DiscoveredCluster): Problem[] =>
  unreachable.flatMap(({ entry: { roles, name, address, addresses }, problems }) => {
    const mayBeMaster = roles.length === 0 ? name !== address || addresses.length === 0 : roles.some((role) => role !== 'worker');
    return mayBeMaster ? problems : [];
  });

function refuseMismatch({ hosts }: DiscoveredCluster, members: readonly MemberHost[], backup: AdoptedBackup): void {
  const refuse = (found: string, expected: string) => new ProblemError(problem('adopt.cannot-restore', { found, expected }));
  const describe = (urls: readonly string[]) =>
    `etcd: ${
      urls
        .flatMap((one) => one.split(','))
        .sort()
        .join(', ') || '-'
    }`;
  const found = describe(members.map(({ etcd }) => etcd.peerUrls));
  if (found !== describe(backup.etcd.members)) throw refuse(found, describe(backup.etcd.members));
  const unmanaged = hosts.find(({ etcdMembers = [] }) => etcdMembers.length > members.length)?.etcdMembers;
  if (unmanaged) throw refuse(describe(unmanaged), found);
  const minor = (version: string) => version.split('.').slice(0, 2).join('.');
  const other = hosts
    .filter(isMaster)
    .map(apiVersionOf)
    .find((version) => minor(version) !== minor(backup.kubernetes));
  if (other !== undefined) throw refuse(`Kubernetes ${other}`, `Kubernetes ${minor(backup.kubernetes)}`);
  refuseUnrestorable(members);
}

/** The units that run a host's control plane and etcd member. */
const unitsOf = (host: ObservedHost): string[] => [
  ...(isMaster(host) || (host.etcd && !host.etcd.unit) ? [kubeletUnit] : []),
  ...(host.etcd?.unit ? [host.etcd.unit.name] : []),
];

/** With the kubelet stopped, static pods stay down without a change to their manifests. */
async function stop(node: Node, host: ObservedHost, signal: AbortSignal): Promise<void> {
  const units = unitsOf(host);
  if (units.includes(kubeletUnit)) await systemctl(node, ['stop', kubeletUnit], signal);
  // the runtime may still be starting a container that the kubelet has requested
  for (let attempt = 1; await stopPods(node, staticPodNames, signal); attempt++)
    if (attempt === 5) throw commandFailed(node, 'kill', 1, 'the control plane keeps restarting');
  for (const unit of units.filter((one) => one !== kubeletUnit)) await systemctl(node, ['stop', unit], signal);
}
