import { backUp } from './back-up/back-up.ts';
import { defrag } from './defrag/defrag.ts';
import { leave } from './leave/leave.ts';
import { restore } from './restore/restore.ts';
import type { Operation } from './operation.ts';
import type { OperationId, OrderOf } from './orders.ts';
import { reset } from './reset/reset.ts';
import { shutDown } from './shut-down/shut-down.ts';
import { start } from './start/start.ts';

/** How each operation is planned: a line here. */
const operations: { readonly [K in OperationId]: Operation<OrderOf<K>> } = {
  'back-up': backUp,
  defrag,
  leave,
  reset,
  restore,
  'shut-down': shutDown,
  start,
};

/** The operation that an order belongs to. */
export const operationOf = <K extends OperationId>(order: OrderOf<K>): Operation<OrderOf<K>> => operations[order.operation];
