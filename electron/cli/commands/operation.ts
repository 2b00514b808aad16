import { basename } from 'node:path';
import { nameAt } from '../../../shared/cluster/backups/backup.ts';
import { type AnyRequest, operationOf } from '../../../shared/operations/requests.ts';
import { repairRequest } from '../../engine/use-cases/run-requests.ts';
import { replacementRuns } from '../../engine/use-cases/remove-node.ts';
import { wayBack } from '../../engine/use-cases/restore.ts';
import { type Arguments, missing } from '../arguments.ts';
import { exit } from '../exit.ts';
import { openSession, type Session } from '../session.ts';
import { untilOf } from '../until.ts';
import type { Command, Invocation } from './command.ts';
import { dryRun } from './dry-run.ts';
import { askName, runInTerminal } from './run.ts';

/** Makes a request from a command's arguments. `now` is the time in the format of a backup's name. @throws {UsageError} */
export type RequestMaker = (given: Arguments, now: string) => AnyRequest;

/** The command of an operation. If its request has a `cluster`, the operator is asked for the cluster's name. */
export const operationCommand =
  (requestOf: RequestMaker): Command =>
  async (invocation) => {
    const { arguments: given, console, signal } = invocation;
    let request = requestOf(given, nameAt(new Date()));
    const until = untilOf(given.until);
    if (given.markdown && !given['dry-run']) throw missing('--dry-run');
    const session = await openSession(given, console, false, signal);
    if ('cluster' in request) request = { ...request, cluster: await confirmedName(invocation, session, request) };
    return given['dry-run'] ? dryRun(invocation, session, request) : runInTerminal(invocation, session, request, { until });
  };

/** The cluster's name as the operator types it, if the operation asks for that. A dry run asks nothing. */
async function confirmedName(invocation: Invocation, { spec: { name } }: Session, request: AnyRequest): Promise<string> {
  const { confirmByName } = operationOf(request);
  if (confirmByName === undefined) return '';
  return invocation.arguments['dry-run'] ? name : askName(invocation, confirmByName.prompt(name));
}

/** `barque repair`: by default with the bundle that was deployed. */
export const repair: Command = async (invocation) => {
  const { arguments: given, console, signal } = invocation;
  const session = await openSession(given, console, false, signal);
  const request = await repairRequest(session.workspace, {
    bundle: given.bundle,
    nodes: given.node,
    discardEdits: given['discard-edits'],
  });
  return given['dry-run'] ? dryRun(invocation, session, request) : runInTerminal(invocation, session, request);
};

/** `barque node replace`: the lost nodes leave, then the hosts that their rows in the spec name now join. Given again, it goes on. */
export const nodeReplace: Command = async (invocation) => {
  const { arguments: given, console, signal } = invocation;
  const { operand, bundle } = given;
  if (operand === undefined) throw missing('NODE', '节点');
  if (bundle === undefined) throw missing('-b BUNDLE', '-b 离线包');
  const session = await openSession(given, console, false, signal);
  const options = { ...session, allowUnsigned: given['allow-unsigned'] };
  for await (const { request, reach, isLast } of replacementRuns(options, operand.split(','), bundle, signal)) {
    const end = await runInTerminal(invocation, { ...session, reach }, request, {
      isOneOfSeveral: !isLast,
    });
    if (end !== exit.success) return end;
  }
  return exit.success;
};

/** `barque restore`. With an earlier bundle the cluster is first reset and deployed in that version; given again, it goes on. */
export const restore: Command = async (invocation) => {
  const { arguments: given, console, signal } = invocation;
  const { operand, bundle } = given;
  if (operand === undefined) throw missing('BACKUP', '备份');
  const asked = { operation: 'restore', backup: basename(operand), ordered: nameAt(new Date()), cluster: '' } as const;
  if (bundle === undefined) return operationCommand(() => asked)(invocation);
  const session = await openSession(given, console, false, signal);
  const named = { ...asked, cluster: await confirmedName(invocation, session, asked) };
  const { runs, notices } = await wayBack({ ...session, allowUnsigned: given['allow-unsigned'] }, named, bundle, signal);
  console.problems(notices);
  for (const [at, { request, ...spec }] of runs.entries()) {
    // the later runs can be planned only after the first
    if (given['dry-run']) return dryRun(invocation, { ...session, ...spec }, request);
    const end = await runInTerminal(invocation, { ...session, ...spec }, request, {
      isOneOfSeveral: at < runs.length - 1,
    });
    if (end !== exit.success) return end;
  }
  return exit.success;
};
