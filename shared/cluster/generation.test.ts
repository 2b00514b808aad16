import { expect, test } from 'vitest';
import { observedOf, recordFor } from '../../test/fixtures/cluster.ts';
import { specOf } from '../../test/fixtures/site.ts';
import { differ, generationOf, nextGeneration, type Replica, staleness } from './generation.ts';
import { type ClusterRecord, keptGenerations } from './record.ts';

const spec = specOf();
const first = recordFor(spec);
const next = (record: ClusterRecord, run: string) => nextGeneration(record, record.generations ?? [], { run, by: 'ops@laptop' });
const on = (host: string, record: ClusterRecord): Replica => ({ host, generation: generationOf(record) });
const codes = (record: ClusterRecord, replicas: Replica[], observed = observedOf(spec)) =>
  staleness(record, replicas, observed)
    .slice(0, 1)
    .map(({ code }) => code);

test('a record is current if every master has it or one that it was made from', () => {
  const one = next(first, 'a');
  const two = next(one, 'b');
  expect(codes(two, [on('m1', two), on('m2', one), { host: 'm3' }])).toEqual([]);
  expect(codes(one, [on('m1', one), on('m2', two)])).toEqual(['workspace.stale']);
});

test('a copy that has counted further by itself is stale all the same', () => {
  const common = next(first, 'a');
  expect(codes(next(next(common, 'b'), 'c'), [on('m1', next(common, 'other'))])).toEqual(['workspace.stale']);
});

test('a master that has missed more changes than are remembered is only behind; a cluster created anew is not', () => {
  const oldest = next(first, 'run-0');
  const latest = Array.from({ length: keptGenerations + 5 }, (_, at) => `run-1${at}`).reduce(next, oldest);
  expect(codes(latest, [on('m1', oldest)])).toEqual([]);
  expect(codes(latest, [on('m1', next(first, 'run-2'))])).toEqual(['workspace.stale']);
});

test('a record that cannot be read is no all-clear, unless another master answers for it', () => {
  const record = next(first, 'a');
  const damaged = { host: 'm1', generation: 'unreadable' } as const;
  expect(codes(record, [damaged])).toEqual(['cluster.record-unreadable']);
  expect(codes(record, [damaged, on('m2', record)])).toEqual([]);
});

test('a worker that has joined with a token does not make a workspace stale', () => {
  const own = { ...spec, nodes: spec.nodes.filter(({ name }) => name !== 'w1') };
  const record = next(recordFor(own), 'a');
  expect(codes(record, [on('m1', record)])).toEqual([]);
  expect(codes(recordFor(own), [{ host: 'm1', applied: own }])).toEqual([]);
  expect(codes(recordFor(own), [{ host: 'm1' }])).toContain('workspace.stale');
});

test('how an operator logs in, and what was last seen of etcd, are no news to other copies', () => {
  const own = {
    ...first,
    spec: { ...spec, access: { ...spec.access, user: 'other' } },
    seen: { uid: 'uid-1', revision: '9000' },
  };
  expect(differ(first, own)).toBe(false);
  expect(differ(first, { ...first, spec: { ...spec, hardening: 'strict' } })).toBe(true);
});
