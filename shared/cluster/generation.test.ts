import { expect, test } from 'vitest';
import { buildObservedHosts, buildTestRecord } from '../../test/fixtures/cluster.ts';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { recordsDiffer, generationOf, nextGeneration, type Replica, checkRecordIsCurrent } from './generation.ts';
import { type ClusterRecord, maxGenerations } from './record.ts';

const spec = buildTestSpec();
const first = buildTestRecord(spec);
const next = (record: ClusterRecord, run: string) => nextGeneration(record, record.generations ?? [], { run, by: 'ops@laptop' });
const replicaOn = (host: string, record: ClusterRecord): Replica => ({ host, generation: generationOf(record) });
const codes = (record: ClusterRecord, replicas: Replica[], observed = buildObservedHosts(spec)) =>
  checkRecordIsCurrent(record, replicas, observed)
    .slice(0, 1)
    .map(({ code }) => code);

test("a workspace's cluster record is current if every master stores the same generation or an earlier one", () => {
  const one = next(first, 'a');
  const two = next(one, 'b');
  expect(codes(two, [replicaOn('m1', two), replicaOn('m2', one), { host: 'm3' }])).toEqual([]);
  expect(codes(one, [replicaOn('m1', one), replicaOn('m2', two)])).toEqual(['workspace.stale']);
});

test("a workspace's cluster record that diverged from the masters' is stale even if its generation number is higher", () => {
  const common = next(first, 'a');
  expect(codes(next(next(common, 'b'), 'c'), [replicaOn('m1', next(common, 'other'))])).toEqual(['workspace.stale']);
});

test('a master’s cluster record older than the workspace’s history is not a conflict, unless the cluster was recreated', () => {
  const oldest = next(first, 'run-0');
  const latest = Array.from({ length: maxGenerations + 5 }, (_, at) => `run-1${at}`).reduce(next, oldest);
  expect(codes(latest, [replicaOn('m1', oldest)])).toEqual([]);
  expect(codes(latest, [replicaOn('m1', next(first, 'run-2'))])).toEqual(['workspace.stale']);
});

test('an unreadable cluster record on a master is an error, unless another master has a readable copy', () => {
  const record = next(first, 'a');
  const damaged = { host: 'm1', generation: 'unreadable' } as const;
  expect(codes(record, [damaged])).toEqual(['cluster.record-unreadable']);
  expect(codes(record, [damaged, replicaOn('m2', record)])).toEqual([]);
});

test('a worker that has joined with a token does not make a workspace stale', () => {
  const own = { ...spec, nodes: spec.nodes.filter(({ name }) => name !== 'w1') };
  const record = next(buildTestRecord(own), 'a');
  expect(codes(record, [replicaOn('m1', record)])).toEqual([]);
  expect(codes(buildTestRecord(own), [{ host: 'm1', applied: own }])).toEqual([]);
  expect(codes(buildTestRecord(own), [{ host: 'm1' }])).toContain('workspace.stale');
});

test('cluster records that differ only in the SSH login or the last observed etcd revision count as equal', () => {
  const own = {
    ...first,
    spec: { ...spec, access: { ...spec.access, user: 'other' } },
    seen: { uid: 'uid-1', revision: '9000' },
  };
  expect(recordsDiffer(first, own)).toBe(false);
  expect(recordsDiffer(first, { ...first, spec: { ...spec, hardening: 'strict' } })).toBe(true);
});
