import { expect, test } from 'vitest';
import stored from '../../test/compatibility/releases/0f49b261/workspace/cluster-record.json' with { type: 'json' };
import { clusterRecord, recordSchema } from './record.ts';

test('a record of 0.5.0 keeps the request times of its restore and of its unfinished runs', () => {
  const ordered = '20260131-093005';
  const run = { operation: 'reboot', request: { operation: 'reboot', ordered }, run: 'r', by: '', startedAt: 0, isPaused: false };
  const { restore, operations } = clusterRecord.parse({
    ...stored,
    restore: { ordered, revision: '7' },
    operations: { revision: 1, unfinished: [run] },
  });
  expect(restore).toEqual({ requestedAt: ordered, revision: '7' });
  expect(operations?.unfinished[0]?.request).toEqual({ operation: 'reboot', requestedAt: ordered });
});

test.each([
  ['preparing', 'before-init'],
  ['founding', 'init-started'],
  ['standing', 'deployed'],
])('a record of 0.5.0 in the stage %s becomes one of the current version in the stage %s', (released, stage) => {
  const migrated = clusterRecord.parse({ ...stored, stage: released });
  expect(migrated).toMatchObject({ schema: recordSchema, stage });
  expect(clusterRecord.parse(migrated)).toEqual(migrated);
});

test.each([{ stage: 'unknown' }, { stage: undefined }, { schema: 'barque-cluster-record/v99' }])(
  'a record with %o is refused',
  (fields) => expect(clusterRecord.safeParse({ ...stored, ...fields }).success).toBe(false),
);
