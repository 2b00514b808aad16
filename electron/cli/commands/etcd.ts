import { nameAt } from '../../../shared/operations/back-up/backup.ts';
import { openSession } from '../session.ts';
import type { Command } from './command.ts';
import { operateFor } from './operate.ts';

/** `barque etcd defrag`: compacts and defragments etcd, and disarms the alarm NOSPACE. */
export const etcdDefrag: Command = async (invocation) => {
  const { arguments: given, console, signal } = invocation;
  const session = await openSession(given, console, false, signal);
  return operateFor(invocation, session, { operation: 'defrag', ordered: nameAt(new Date()) });
};
