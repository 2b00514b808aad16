import type { StateKind } from './state.ts';

/** Operations on a cluster. */
export const clusterOperations = [
  'create',
  'add-worker',
  'add-master',
  'leave',
  'replace',
  'renew',
  'reconfigure',
  'reset',
  'back-up',
  'restore',
  'shut-down',
  'start',
  'defrag',
] as const;
export type ClusterOperation = (typeof clusterOperations)[number];

/**
 * Whether an operation is allowed in a state: `yes`; `nothing` to do; `goes-on`: continues what was begun; `correctable`: only
 * settings that can still be changed; only for `dead` nodes; only for `those-there`, the nodes that answer; `by-name`: after its
 * name was typed; from a master's `disk`, or only `from-etcd`; only on `fresh` hosts; `no`.
 */
export type Permission =
  'yes' | 'nothing' | 'goes-on' | 'correctable' | 'dead' | 'those-there' | 'by-name' | 'disk' | 'from-etcd' | 'fresh' | 'no';

const none: Readonly<Record<ClusterOperation, Permission>> = {
  create: 'no',
  'add-worker': 'no',
  'add-master': 'no',
  leave: 'no',
  replace: 'no',
  renew: 'no',
  reconfigure: 'no',
  reset: 'no',
  'back-up': 'no',
  restore: 'no',
  'shut-down': 'no',
  start: 'no',
  defrag: 'no',
};

/** What is allowed in each state. Combinations that are not listed are not allowed. */
const table: Readonly<Record<StateKind, Readonly<Record<ClusterOperation, Permission>>>> = {
  // after an interrupted reset there is a record, but no cluster on the hosts
  absent: { ...none, create: 'yes', reset: 'goes-on', restore: 'fresh' },
  begun: { ...none, create: 'goes-on', 'add-worker': 'goes-on', reconfigure: 'correctable', reset: 'yes' },
  standing: {
    ...none,
    create: 'nothing',
    'add-worker': 'yes',
    'add-master': 'yes',
    leave: 'yes',
    renew: 'yes',
    reconfigure: 'yes',
    reset: 'by-name',
    'back-up': 'yes',
    restore: 'by-name',
    'shut-down': 'yes',
    start: 'nothing',
    defrag: 'yes',
  },
  degraded: {
    ...none,
    create: 'nothing',
    'add-worker': 'yes',
    leave: 'dead',
    replace: 'yes',
    renew: 'those-there',
    reset: 'by-name',
    'back-up': 'yes',
    restore: 'by-name',
    'shut-down': 'yes',
    start: 'yes',
    defrag: 'yes',
  },
  'locked-out': { ...none, renew: 'yes', reset: 'by-name', 'back-up': 'from-etcd', restore: 'by-name', 'shut-down': 'yes' },
  silent: { ...none, reset: 'by-name', 'back-up': 'disk', restore: 'yes', 'shut-down': 'goes-on', start: 'yes', defrag: 'yes' },
  // which data is wanted a person decides: that of a backup may be
  split: { ...none, restore: 'by-name' },
  foreign: none,
};

export const permissionOf = (state: StateKind, operation: ClusterOperation): Permission => table[state][operation];
export const mayDo = (state: StateKind, operation: ClusterOperation): boolean => permissionOf(state, operation) !== 'no';
