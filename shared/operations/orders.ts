import { z } from 'zod';
import { backUp } from './back-up/order.ts';
import { defrag } from './defrag/order.ts';
import { restore } from './restore/order.ts';
import { leave } from './leave/order.ts';
import { reset } from './reset/order.ts';
import { shutDown } from './shut-down/order.ts';
import { start } from './start/order.ts';

/** What can be done to a cluster that stands, each with what it is told: an operation's order is a line here. */
export const operationOrder = z.discriminatedUnion('operation', [backUp, defrag, leave, reset, restore, shutDown, start]);
export type OperationOrder = z.infer<typeof operationOrder>;
export type OperationId = OperationOrder['operation'];

/** The orders of these operations, typed by their names. */
export type OrderOf<K extends OperationId = OperationId> = {
  [P in K]: Extract<OperationOrder, { operation: P }> & { readonly operation: P };
}[K];

/** The same request without the backup at its beginning, if it has to have one. */
export const withoutBackup = <O extends { readonly operation: string }>(order: O): O =>
  ['leave', 'reset', 'restore'].includes(order.operation) ? { ...order, skipBackup: true } : order;
