import { expect, test } from 'vitest';
import { runCheckSummary } from '../../test/fixtures/findings.ts';
import { clusterUid } from '../../test/fixtures/site.ts';
import { testedSystem } from './proven.ts';

test('an untested operating system is a warning, until the host is part of the cluster', () => {
  const os = { id: 'kylin', version: 'V10', name: 'Kylin Linux Advanced Server V10 (Lance)' };
  expect(runCheckSummary(testedSystem, { facts: { m1: { os }, m2: { os, cluster: clusterUid } } })).toEqual([
    'warning m1 check.unproven',
  ]);
});
