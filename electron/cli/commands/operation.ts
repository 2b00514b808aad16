import { basename } from 'node:path';
import { formatBackupName } from '../../../shared/cluster/backups/backup.ts';
import { type AnyRequest, operationOf } from '../../../shared/operations/requests.ts';
import { repairRequest } from '../../engine/use-cases/run-requests.ts';
import { rollbackImpact } from '../../../shared/operations/rollback-impact.ts';
import { findAdoptedWorkspace } from '../../engine/use-cases/workspaces.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { type Arguments, missingArgumentError, parseBackupName, UsageError } from '../arguments.ts';
import { exit } from '../exit.ts';
import { type AnySession, clusterNameOf, openAnySession, openSession } from '../session.ts';
import { parseUntil } from '../until.ts';
import type { Command, Invocation } from './command.ts';
import { dryRun } from './dry-run.ts';
import { promptClusterName, runInTerminal } from './run.ts';

/** Builds a request from a command's arguments. `now` is the time, formatted like a backup's name. @throws {UsageError} */
export type RequestBuilder = (args: Arguments, now: string) => AnyRequest;

/** Creates the CLI command for an operation. If the request has a `cluster` field, the user must type the cluster's name. */
export const operationCommand =
  (buildRequest: RequestBuilder): Command =>
  async (invocation) => {
    const { arguments: args, console, signal } = invocation;
    let request = buildRequest(args, formatBackupName(new Date()));
    const until = parseUntil(args.until);
    if (args.markdown && !args['dry-run']) throw missingArgumentError('--dry-run');
    const session = await openAnySession(args, console, signal);
    if ('cluster' in request) request = { ...request, cluster: await confirmClusterName(invocation, session, request) };
    return args['dry-run'] ? dryRun(invocation, session, request) : runInTerminal(invocation, session, request, { until });
  };

/** Prompts for the cluster's name if the operation requires that confirmation. A dry run does not prompt. */
async function confirmClusterName(invocation: Invocation, session: AnySession, request: AnyRequest): Promise<string> {
  const name = clusterNameOf(session);
  const { confirmByName } = operationOf(request);
  if (confirmByName === undefined) return '';
  return invocation.arguments['dry-run'] ? name : promptClusterName(invocation, confirmByName.prompt(name, request));
}

/** `barque repair`: uses the deployed bundle by default. */
export const repair: Command = async (invocation) => {
  const { arguments: args, console, signal } = invocation;
  const session = await openSession(args, console, false, signal);
  const request = await repairRequest(session.workspace, {
    bundle: args.bundle,
    nodes: args.node,
    discardEdits: args['discard-edits'],
  });
  return args['dry-run'] ? dryRun(invocation, session, request) : runInTerminal(invocation, session, request);
};

/**
 * `barque node replace`: removes the lost nodes, then joins the hosts that the spec now lists under their names. Rerunning the
 * command resumes it.
 */
export const nodeReplace: Command = async (invocation) => {
  const { arguments: args, console, signal } = invocation;
  const { operand, bundle } = args;
  if (operand === undefined) throw missingArgumentError('NODE', '节点');
  if (bundle === undefined) throw missingArgumentError('-b BUNDLE', '-b 离线包');
  const session = await openSession(args, console, false, signal);
  const options = { ...session, allowUnsigned: args['allow-unsigned'] };
  const { replacementRuns } = await import('../../engine/use-cases/remove-node.ts');
  for await (const { request, connectOptions, isLast } of replacementRuns(options, operand.split(','), bundle, signal)) {
    const exitCode = await runInTerminal(invocation, { ...session, connectOptions }, request, {
      hasMoreRuns: !isLast,
    });
    if (exitCode !== exit.success) return exitCode;
  }
  return exit.success;
};

/**
 * `barque restore`, from a backup or else from the surviving members. Given an older bundle, it first resets the cluster and redeploys that bundle's version. Rerunning the
 * command resumes the restore.
 */
export const restore: Command = async (invocation) => {
  const { arguments: args, console, signal } = invocation;
  const { operand, bundle } = args;
  const isAdopted = args.workspace !== undefined && (await findAdoptedWorkspace(args.workspace)) !== undefined;
  if (args.undo) {
    if (!isAdopted) throw new UsageError({ en: '--undo is only for adopted clusters', zh: '--undo 仅用于纳管的集群' });
    if (operand !== undefined) throw new UsageError({ en: '--undo takes no backup', zh: '--undo 不能与备份名称同时使用' });
    return operationCommand(() => ({ operation: 'undo-restore' }))(invocation);
  }
  const requestedAt = formatBackupName(new Date());
  if (operand === undefined) {
    if (isAdopted) throw new ProblemError(problem('restore.adopted-needs-backup', {}));
    if (bundle !== undefined) throw missingArgumentError('BACKUP', '备份');
    return operationCommand(() => ({ operation: 'restore', requestedAt, cluster: '' }))(invocation);
  }
  // `cluster` is the name that the user types to confirm
  const unconfirmed = {
    operation: 'restore',
    backup: isAdopted ? parseBackupName(basename(operand)) : basename(operand),
    // the stored name of the request time
    requestedAt,
    cluster: '',
  } as const;
  if (bundle === undefined) return operationCommand(() => unconfirmed)(invocation);
  const session = await openSession(args, console, false, signal);
  const confirmed = { ...unconfirmed, cluster: await confirmClusterName(invocation, session, unconfirmed) };
  const { planRollback } = await import('../../engine/use-cases/restore.ts');
  const { runs, notices, startsWithReset } = await planRollback(
    { ...session, allowUnsigned: args['allow-unsigned'] },
    confirmed,
    bundle,
    signal,
  );
  console.problems(notices);
  for (const [index, { request, followedBy, ...spec }] of runs.entries()) {
    // the reset's own impact would say that the cluster is gone for good
    const overallImpact = startsWithReset && index === 0 ? rollbackImpact({ skipsBackup: args['skip-backup'] }) : undefined;
    // the later runs can be planned only after the first
    if (args['dry-run']) return dryRun(invocation, { ...session, ...spec }, request, overallImpact);
    const exitCode = await runInTerminal(invocation, { ...session, ...spec }, request, {
      hasMoreRuns: index < runs.length - 1,
      overallImpact,
      followedBy,
    });
    if (exitCode !== exit.success) return exitCode;
  }
  return exit.success;
};
