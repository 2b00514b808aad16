import { expect, test } from 'vitest';
import { clones, newMachineIds } from '../../../shared/preflight/clones.ts';
import { planSite } from '../../../shared/operations/planner/plan.ts';
import { buildTestRecord } from '../../../test/fixtures/cluster.ts';
import { buildTestSite } from '../../../test/fixtures/findings.ts';
import { buildTestSpec } from '../../../test/fixtures/site.ts';
import { recordAtDeployStart } from './record.ts';

const same = { machineId: 'x' };
const change = { spec: { clones: 'renew' }, facts: { m1: same, m2: same, w1: same } } as const;

test('cloned hosts get new machine IDs, which the cluster record stores so that the hosts do not later count as replaced', () => {
  const site = buildTestSite(change);
  const planned = new Map(
    planSite(site).steps.flatMap(({ host, resources }) =>
      resources.filter((one) => one.kind === 'machine-id').map(({ id }) => [host, id] as const),
    ),
  );
  expect(clones.run(site)).toEqual([]);
  expect([...planned.values()].join()).toMatch(/^[0-9a-f]{32},[0-9a-f]{32}$/);
  expect(recordAtDeployStart(site, undefined).nodes.map(({ machineId }) => machineId)).toEqual([
    'x',
    planned.get('m2'),
    'id-of-m3',
    planned.get('w1'),
  ]);
});

test('nodes that are already in the cluster keep their machine ids', () => {
  const site = buildTestSite({ ...change, known: { record: buildTestRecord(buildTestSpec({ workers: 0 })) } });
  expect([...newMachineIds(site).keys()]).toEqual(['w1']);
  expect(clones.run(site).map(({ problem }) => problem.host)).toEqual(['m2']);
});
