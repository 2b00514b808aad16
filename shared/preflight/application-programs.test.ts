import { expect, test } from 'vitest';
import { found } from '../../test/fixtures/findings.ts';
import { applicationSchema } from '../components/chosen.ts';
import { applicationPrograms } from './application-programs.ts';

const applications = [applicationSchema.parse({ kind: 'nfs', export: '10.0.0.9:/data' })];
const able = { programs: [...(applicationPrograms.needs?.programs ?? [])] };
const facts = { m1: able, m2: able, m3: able };

test('a host that cannot mount NFS is reported, but only where the spec has volumes on NFS', () => {
  expect(found(applicationPrograms, { facts, spec: { applications } })).toEqual(['blocker w1 check.application-program']);
  expect(found(applicationPrograms, { facts })).toEqual([]);
});

test('it is no finding where the requested OS packages contain the program', () => {
  expect(found(applicationPrograms, { facts, spec: { applications, packages: ['nfs-common'] } })).toEqual([]);
});
