import { expect, test } from 'vitest';
import { buildTestSite } from '../../test/fixtures/findings.ts';
import { planSite } from '../operations/planner/plan.ts';
import { buildAllowlist } from './allowlist.ts';

const site = buildTestSite({ nodes: { w1: { storage: { root: '/data' } } } });
const allowed = buildAllowlist(site.spec, site.bundle);

test('lists the binaries that a deployment installs, with their digests on the host', () => {
  const installed = planSite(site).steps.flatMap(({ resources }) => resources.filter((one) => one.kind === 'binary'));
  expect(new Map(allowed.filter(({ kind }) => kind === 'program').map(({ name, digest }) => [name, digest]))).toEqual(
    new Map(installed.map((one) => [one.path, one.installed])),
  );
});

test("lists a node's custom directories, and omits nested ones", () => {
  const names = allowed.map(({ name }) => name);
  expect(names).toContain('/data/containerd');
  expect(names).not.toContain('/var/lib/barque/containerd');
});
