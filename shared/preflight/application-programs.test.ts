import { expect, test } from 'vitest';
import { runCheckSummary } from '../../test/fixtures/findings.ts';
import { applicationSchema } from '../components/chosen.ts';
import { applicationPrograms } from './application-programs.ts';

const applications = [applicationSchema.parse({ kind: 'nfs', export: '10.0.0.9:/data' })];
const withPrograms = { programs: [...(applicationPrograms.needs?.programs ?? [])] };
const facts = { m1: withPrograms, m2: withPrograms, m3: withPrograms };

test('a host that cannot mount NFS is reported, but only where the spec has volumes on NFS', () => {
  expect(runCheckSummary(applicationPrograms, { facts, spec: { applications } })).toEqual([
    'blocker w1 check.application-program',
  ]);
  expect(runCheckSummary(applicationPrograms, { facts })).toEqual([]);
});

test('a missing binary is not reported if the requested OS packages contain it', () => {
  expect(runCheckSummary(applicationPrograms, { facts, spec: { applications, packages: ['nfs-common'] } })).toEqual([]);
});
