import { endpointChoices, type EndpointId } from '../../../shared/components/chosen.ts';
import { unusedLines } from '../../../shared/operations/move/address-list.ts';
import { moveRequest, readAddressList } from '../../engine/use-cases/move.ts';
import { invalidValueError } from '../arguments.ts';
import { openSession } from '../session.ts';
import type { Command, Invocation } from './command.ts';
import { dryRun } from './dry-run.ts';
import { runInTerminal } from './run.ts';

const pastePrompt = {
  en: 'Paste the new addresses, one node per line, and end with an empty line:',
  zh: '请粘贴新 IP，每行一个节点，以空行结束：',
};

/**
 * `barque move`: changes the addresses of nodes, the VIP or the endpoint. Running it again resumes an unfinished address change,
 * or updates the workers that an earlier one skipped.
 */
export const move: Command = async (invocation) => {
  const { arguments: args, console, signal } = invocation;
  const session = await openSession(args, console, false, signal);
  const input = {
    list: await readList(invocation),
    prefixes: args.prefix,
    vip: args.vip,
    endpointKind: parseEndpointKind(args.endpoint),
    bundle: args.bundle,
    keepOldEndpoint: args['keep-old-endpoint'],
    skipDrain: args['skip-drain'],
    losePods: args['lose-pods'],
    skipUnreachable: args['skip-unreachable'],
    discardEdits: args['discard-edits'],
    onUnusedLines: (lines: readonly number[]) => console.note(unusedLines[console.language](lines)),
  };
  const request = await moveRequest(session, input, signal);
  return args['dry-run'] ? dryRun(invocation, session, request) : runInTerminal(invocation, session, request);
};

function parseEndpointKind(text: string | undefined): EndpointId | undefined {
  const kinds = endpointChoices.flatMap(({ id, extraHosts }) => (extraHosts ? [] : [id]));
  const kind = kinds.find((id) => id === text);
  if (text !== undefined && kind === undefined) throw invalidValueError(`--endpoint ${text}`, kinds.join(', '));
  return kind;
}

async function readList({ arguments: { operand }, console, signal }: Invocation): Promise<string | undefined> {
  if (operand === undefined) return undefined;
  if (operand !== '-' || !console.interactive) return readAddressList(operand === '-' ? process.stdin : operand, signal);
  console.note(pastePrompt[console.language]);
  return (await console.lines('> ', signal)).join('\n');
}
