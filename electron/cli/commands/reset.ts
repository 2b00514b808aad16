import { UsageError } from '../arguments.ts';
import { openSession } from '../session.ts';
import type { Command } from './command.ts';
import { operateFor, typedName } from './operate.ts';

/** `barque reset`: undoes everything that Barque changed, on some hosts or on all. */
export const reset: Command = async (invocation) => {
  const { arguments: given, console, signal } = invocation;
  if (given.all === given.node.length > 0)
    throw new UsageError({ en: '--node NODE or --all', zh: '请指定 --node 节点 或 --all' });
  const session = await openSession(given, console, false, signal);
  if (!given.all) return operateFor(invocation, session, { operation: 'reset', nodes: given.node });
  return operateFor(invocation, session, { operation: 'reset', cluster: await typedName(invocation, session, 'reset') });
};
