import { basename } from 'node:path';
import { nameAt } from '../../../shared/operations/back-up/backup.ts';
import { missing } from '../arguments.ts';
import { openSession } from '../session.ts';
import type { Command } from './command.ts';
import { operateFor, typedName } from './operate.ts';

/** `barque backup`: etcd is saved into the workspace; with `--fetch` the newest snapshot that the masters have made by themselves. */
export const backup: Command = async (invocation) => {
  const { arguments: given, console, signal } = invocation;
  const session = await openSession(given, console, false, signal);
  const order = { operation: 'back-up', name: nameAt(new Date()) } as const;
  return operateFor(invocation, session, given.fetch ? { ...order, fetch: true } : order);
};

/** `barque restore`: replaces the data of the cluster with that of a backup. */
export const restore: Command = async (invocation) => {
  const { arguments: given, console, signal } = invocation;
  if (given.operand === undefined) throw missing('BACKUP', '备份');
  const session = await openSession(given, console, false, signal);
  const cluster = await typedName(invocation, session, 'restore');
  const backup = basename(given.operand);
  return operateFor(invocation, session, { operation: 'restore', backup, ordered: nameAt(new Date()), cluster });
};
