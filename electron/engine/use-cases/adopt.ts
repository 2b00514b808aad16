import { rm, rmdir } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { assess } from '../../../shared/adopt/assess.ts';
import type { Assessment } from '../../../shared/adopt/assessment.ts';
import { carePreview, type CareRequest, type CareStep } from '../../../shared/adopt/care.ts';
import { isMaster, type ObservedCluster } from '../../../shared/adopt/observed.ts';
import { type AdoptedHost, type AdoptedRecord, loginFor } from '../../../shared/adopt/stored.ts';
import { parseBackupTime } from '../../../shared/cluster/backups/backup.ts';
import type { CareSummary } from '../../../shared/contract/adopt.ts';
import { type Problem, problem, ProblemError } from '../../../shared/problems/problem.ts';
import type { Access } from '../../../shared/spec/cluster-spec.ts';
import { parseSpecHosts } from '../../../shared/spec/hosts.ts';
import { planBackup, planFetch, planSchedule, planUnschedule } from '../adopt/backup.ts';
import type { CareContext, CarePlan } from '../adopt/care.ts';
import { planDefrag } from '../adopt/defrag.ts';
import { type AdoptedConnection, connectAdopted } from '../adopt/discover.ts';
import { planDrill } from '../adopt/drill.ts';
import { planExtension } from '../adopt/extend-ca.ts';
import { withImpact } from '../adopt/impact.ts';
import { planMaintenance } from '../adopt/node-maintenance.ts';
import { planReboot } from '../adopt/reboot.ts';
import { planRelease } from '../adopt/release.ts';
import { planRenewal } from '../adopt/renew.ts';
import { planRestore } from '../adopt/restore.ts';
import { listAdoptedBackups, readAdopted, saveAdopted, saveAssessment } from '../adopt/store.ts';
import { type ConnectionContext, openConnectionContext, withVault } from '../hosts/connection-context.ts';
import { releaseHostLease, takeLease as takeHostLease } from '../node/lease.ts';
import type { Node } from '../node/node.ts';
import { fsErrorReason, replaceFile } from '../util/durable-file.ts';
import { maskProblem } from '../workspace/journal/mask.ts';
import { takeLease } from '../workspace/lease.ts';
import { newRunId } from '../workspace/run-id.ts';
import { createWorkspace, isAdopted, openAnyWorkspace, type Workspace } from '../workspace/workspace.ts';
import { prepareConnectionInputs, type SessionOptions } from './session.ts';
import { readSpecText } from './workspaces.ts';

export { listAdoptedBackups };

/** The workspace of an adopted cluster, and the means to connect to its hosts. */
export interface AdoptedAccess extends ConnectionContext {
  readonly workspace: Workspace;
}

/** @throws {ProblemError} `adopt.not-adopted` for the workspace of a cluster that Barque deploys */
export function requireAdopted(workspace: Workspace): Workspace {
  if (!isAdopted(workspace)) throw new ProblemError(problem('adopt.not-adopted', { path: workspace.dir }));
  return workspace;
}

/** @throws {ProblemError} `adopt.not-adopted`, `workspace.*` */
export const openAdoptedWorkspace = async (dir: string): Promise<Workspace> => requireAdopted(await openAnyWorkspace(dir));

/** Opens the vault, with a terminal's prompts. @throws {ProblemError} `vault.*`, `secrets.*` */
export const openAdoptedAccess = async (
  workspace: Workspace,
  options: SessionOptions,
  signal: AbortSignal,
): Promise<AdoptedAccess> => ({
  workspace,
  ...(await openConnectionContext(workspace, await prepareConnectionInputs(workspace, options, signal), signal)),
});

/** Runs the first adoption in a new workspace. If that fails, the workspace is removed again, with the login that it holds. */
export async function inNewWorkspace<T>(workspace: Workspace, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    // the directory may have existed, so only Barque's own entries are removed
    const { dir } = workspace;
    for (const name of ['cluster.json', 'vault.json', 'known_hosts']) await rm(join(dir, name), { force: true });
    for (const name of ['pki', 'runs', 'exports', '']) await rmdir(join(dir, name)).catch(() => undefined);
    throw error;
  }
}

/** Opens the workspace in `dir`, or creates it for the duration of a successful adoption. */
export async function withAdoptionWorkspace<T>(dir: string, work: (workspace: Workspace) => Promise<T>): Promise<T> {
  const existing = await openAdoptedWorkspace(dir).catch((error: unknown) => {
    if (error instanceof ProblemError && error.problems[0].code === 'workspace.missing') return undefined;
    throw error;
  });
  if (existing) return work(existing);
  const workspace = await createWorkspace(dir, basename(resolve(dir), '.barque'), { adopted: true });
  return inNewWorkspace(workspace, () => work(workspace));
}

/** The hosts that an operator names. The first is a master; Barque finds the others that it can. */
export interface AdoptionRequest {
  readonly hosts: readonly Pick<AdoptedHost, 'address' | 'port' | 'access'>[];
  /** Undefined keeps the login of a cluster that is adopted already, and otherwise means root with a password. */
  readonly access: Access | undefined;
}

/** The hosts and logins of a spec, of which nothing else has to be complete. @throws {ProblemError} `spec.*` */
export async function readAdoptionRequest(file: string): Promise<AdoptionRequest> {
  const { access, nodes } = parseSpecHosts(await readSpecText(file));
  const mastersFirst = nodes.toSorted((a, b) => Number(b.roles.includes('master')) - Number(a.roles.includes('master')));
  return { access, hosts: mastersFirst.map((node) => ({ address: node.address, port: node.port, access: node.access })) };
}

/** @throws {ProblemError} `export.unwritable` */
export const writeAssessment = (path: string, text: string): Promise<void> =>
  replaceFile(path, text, 0o600).catch((error: unknown) => {
    throw new ProblemError(problem('export.unwritable', { path, reason: fsErrorReason(error) }));
  });

export interface AssessmentResult {
  readonly assessment: Assessment;
  /** Why hosts could not be inspected. */
  readonly problems: readonly Problem[];
}

/**
 * Adopts a cluster, or adds hosts or a new login to an adopted one, and assesses it. Changes nothing on the hosts.
 * @throws {ProblemError} `adopt.not-kubeadm`, `adopt.own-cluster`, `ssh.*`, `root.*`; the workspace is then unchanged
 */
export async function adopt(access: AdoptedAccess, request: AdoptionRequest, signal: AbortSignal): Promise<AssessmentResult> {
  const stored = await readAdopted(access.workspace);
  const login = request.access ?? stored?.access ?? loginFor({ user: 'root', login: 'password', hasSudoPassword: false });
  const entered = request.hosts.map((host): AdoptedHost => ({
    name: host.port === 22 ? host.address : `${host.address}:${host.port}`,
    addresses: [],
    roles: [],
    ...host,
  }));
  // a host that is reached through the first master has a copy of the login, and is found again
  const known = (stored?.hosts ?? []).filter((host) => request.access === undefined || host.access === undefined);
  const isKnown = ({ address, port }: AdoptedHost) => known.some((host) => host.address === address && host.port === port);
  const hosts = [...entered.filter((host) => !isKnown(host)), ...known];
  if (hosts.length === 0) throw new ProblemError(problem('adopt.not-adopted', { path: access.workspace.dir }));
  return assessRecord(access, { ...stored, schema: 'barque-adopted/v1', access: login, hosts }, signal);
}

/** Assesses an adopted cluster. Changes nothing on the hosts. @throws {ProblemError} if no master can be reached */
export const assessAdopted = async (access: AdoptedAccess, signal: AbortSignal): Promise<AssessmentResult> =>
  assessRecord(access, await requireRecord(access.workspace), signal);

const assessRecord = (access: AdoptedAccess, record: AdoptedRecord, signal: AbortSignal): Promise<AssessmentResult> =>
  withConnection(access, record, async (connection) => saveObservation(access, connection, await connection.observe(signal)));

async function requireRecord(workspace: Workspace): Promise<AdoptedRecord> {
  const record = await readAdopted(workspace);
  if (record === undefined) throw new ProblemError(problem('adopt.not-adopted', { path: workspace.dir }));
  return record;
}

const withConnection = <T>(
  access: AdoptedAccess,
  record: AdoptedRecord,
  work: (connection: AdoptedConnection) => Promise<T>,
): Promise<T> =>
  withVault(access.workspace, access, async () => {
    const connection = connectAdopted(record, access.connectOptions);
    try {
      return await work(connection);
    } finally {
      await connection.close();
    }
  });

async function saveObservation(
  { workspace, maskSecrets }: AdoptedAccess,
  connection: AdoptedConnection,
  cluster: ObservedCluster,
): Promise<AssessmentResult> {
  const record = connection.record();
  const newest = (await listAdoptedBackups(workspace)).find(({ authority }) => authority === record.authority);
  const { name } = workspace.cluster;
  const assessment = assess(cluster, {
    name,
    now: Date.now(),
    lastBackup: newest && parseBackupTime(newest.name),
  });
  await saveAdopted(workspace, record);
  await saveAssessment(workspace, assessment);
  return {
    assessment,
    problems: cluster.unreachable.flatMap(({ problems }) => problems.map((one) => maskProblem(one, maskSecrets))),
  };
}

export interface CareListener {
  /** Called when the operation is planned and nothing is changed yet; returns whether to start. */
  readonly confirm: (preview: CareSummary, warnings: readonly Problem[]) => Promise<boolean>;
  /** Called when a step starts. */
  readonly step: (step: CareStep) => void;
  readonly measured: CareContext['onMeasured'];
}

export type CareResult =
  | { readonly outcome: 'declined' | 'success'; /** Whether a host or a certificate was left out. */ readonly isPartial: boolean }
  | { readonly outcome: 'failed'; readonly problems: readonly Problem[] };

function planCare(request: CareRequest, context: CareContext): CarePlan | Promise<CarePlan> {
  switch (request.action) {
    case 'renew':
      return planRenewal(context);
    case 'extend-ca':
      return planExtension(context);
    case 'backup':
      return planBackup(context);
    case 'schedule-backup':
      return planSchedule(context, request.schedule);
    case 'unschedule-backup':
      return planUnschedule(context);
    case 'fetch-backup':
      return planFetch(context);
    case 'restore':
      if (request.cluster !== context.workspace.cluster.name)
        throw new ProblemError(problem('adopt.not-confirmed', { name: context.workspace.cluster.name }));
      return planRestore(context, request.backup);
    case 'defrag':
      return planDefrag(context);
    case 'cordon':
    case 'drain':
    case 'uncordon':
      return planMaintenance(context, request);
    case 'reboot':
      return planReboot(context, request);
    case 'drill':
      return planDrill(context, request);
    case 'release':
      return planRelease(context);
  }
}

/**
 * Runs an operation on an adopted cluster, under the workspace's lease and those of its masters.
 * @throws {ProblemError} if it is refused, with no host changed; later problems are part of the result
 */
export async function care(
  access: AdoptedAccess,
  request: CareRequest,
  listener: CareListener,
  signal: AbortSignal,
): Promise<CareResult> {
  const { workspace, who, maskSecrets } = access;
  const run = newRunId();
  const lease = await takeLease(workspace.dir, request.action);
  try {
    return await withConnection(access, await requireRecord(workspace), async (connection) => {
      const { nodeOf, observe, withReconnect } = connection;
      const cluster = await observe(signal);
      await saveObservation(access, connection, cluster);
      const plan = await planCare(request, {
        workspace,
        cluster,
        authority: connection.record().authority ?? '',
        nodeOf,
        observe,
        withReconnect,
        onMeasured: listener.measured,
        signal,
      });
      const preview = carePreview.parse({
        notices: plan.notices,
        steps: plan.steps.map(({ step, hosts, details }) => ({ step, hosts, details })),
      });
      const masked = (problems: readonly Problem[]) => problems.map((one) => maskProblem(one, maskSecrets));
      const isPartial = plan.warnings.length > 0;
      if (!(await listener.confirm(withImpact(request, preview), masked([...plan.warnings, ...(plan.risks ?? [])]))))
        return { outcome: 'declined', isPartial };
      const held: Node[] = [];
      const releaseLeases = () =>
        Promise.allSettled(
          held.splice(0).map((node) => node.request([releaseHostLease(workspace.cluster.uid, run)], AbortSignal.timeout(10_000))),
        );
      let hasStarted = false;
      try {
        for (const node of cluster.hosts.filter(isMaster).map(nodeOf)) {
          await takeHostLease(node, workspace.cluster.uid, run, who, signal);
          held.push(node);
        }
        for (const [index, step] of plan.steps.entries()) {
          hasStarted = true;
          listener.step(preview.steps[index] ?? step);
          await step.run();
        }
        await releaseLeases();
        await plan.finish?.();
        // a renewal may have found more hosts
        if (request.action !== 'release') await saveAdopted(workspace, connection.record());
        return { outcome: 'success', isPartial };
      } catch (error) {
        if (hasStarted) await plan.undo?.(AbortSignal.timeout(60_000)).catch(() => undefined);
        if (!hasStarted || !(error instanceof ProblemError)) throw error;
        return { outcome: 'failed', problems: masked(error.problems) };
      } finally {
        await releaseLeases();
      }
    });
  } finally {
    await lease.release();
  }
}
