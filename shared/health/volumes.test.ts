import { expect, test } from 'vitest';
import { volumeFindings } from './volumes.ts';
import { parseSystemWorkloads } from './workloads.ts';

const volume = (phase: string, claim: string) => `PersistentVolume\t\tpv\t\t\t\t${phase}\t\t \t ${claim}\t\t\n`;
const { claims = [] } = parseSystemWorkloads(
  volume('Bound', 'u1 shop db') +
    volume('Bound', 'u2 shop files') +
    volume('Released', 'u3 shop old') +
    volume('Available', '  '),
);
const now = Date.parse('2027-01-10T00:00:00Z');
const find = (status: number, output: string, errors = '') =>
  volumeFindings(claims, { status, output, errors }, now).map(({ severity, problem }) => [
    severity,
    problem.code,
    problem.params,
  ]);

test('names the bound volumes that Velero has not backed up in two days', () => {
  expect(find(0, 'u1 2027-01-09T18:00:00Z\nu2 2027-01-07T18:00:00Z\nu2 \n')).toEqual([
    ['advice', 'health.volumes-not-backed-up', { count: 1, claims: ['shop/files'], velero: 'installed' }],
  ]);
  expect(find(0, 'u1 2027-01-09T18:00:00Z\nu2 2027-01-08T18:00:00Z\n')).toEqual([]);
});

test('names all without Velero, and none if the query has failed', () => {
  expect(find(1, '', 'error: the server doesn\'t have a resource type "podvolumebackups"')).toMatchObject([
    ['advice', 'health.volumes-not-backed-up', { count: 2, velero: 'absent' }],
  ]);
  expect(find(1, '', 'i/o timeout')).toMatchObject([['advice', 'health.not-observed', {}]]);
});
