import { moveRequest, readAddressList } from '../../engine/use-cases/move.ts';
import { openSession } from '../session.ts';
import type { Command, Invocation } from './command.ts';
import { dryRun } from './dry-run.ts';
import { runInTerminal } from './run.ts';

const pastePrompt = {
  en: 'Paste the new addresses, one node per line, and end with an empty line:',
  zh: '请粘贴新 IP，每行一个节点，以空行结束：',
};

/** `barque move`. Running it again continues an unfinished move, or moves the workers that one has skipped. */
export const move: Command = async (invocation) => {
  const { arguments: args, console, signal } = invocation;
  const session = await openSession(args, console, false, signal);
  const input = {
    list: await readList(invocation),
    prefixes: args.prefix,
    vip: args.vip,
    skipUnreachable: args['skip-unreachable'],
    discardEdits: args['discard-edits'],
  };
  const request = await moveRequest(session, input, signal);
  return args['dry-run'] ? dryRun(invocation, session, request) : runInTerminal(invocation, session, request);
};

async function readList({ arguments: { operand }, console, signal }: Invocation): Promise<string | undefined> {
  if (operand === undefined) return undefined;
  if (operand !== '-' || !console.interactive) return readAddressList(operand === '-' ? process.stdin : operand, signal);
  console.note(pastePrompt[console.language]);
  return (await console.lines('> ', signal)).join('\n');
}
