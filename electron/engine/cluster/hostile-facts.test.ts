import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { hostileCases } from '../../../test/fixtures/cases.ts';
import { buildTestRecord } from '../../../test/fixtures/cluster.ts';
import { buildTestBundle, clusterUid, buildAllFacts, buildTestSpec } from '../../../test/fixtures/site.ts';
import { selectLeavesToIssue } from '../../../shared/cluster/certificates/wanted-leaves.ts';
import type { Scope } from '../../../shared/cluster/changes.ts';
import type { HostFacts } from '../../../shared/model/facts.ts';
import { planSite } from '../../../shared/operations/planner/plan.ts';
import { planRenewal, renewedLeaves } from '../../../shared/operations/renew/renew.ts';
import { leafGroups } from '../../../shared/cluster/certificates/leaves.ts';
import { clusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { assembleSite } from '../../../shared/cluster/site.ts';

const spec = clusterSpec.parse({ ...buildTestSpec({ workers: 2 }), registry: { kind: 'cluster' }, mutualTrust: true });
const names = spec.nodes.map(({ name }) => name);
const trust = new Map(names.map((name) => [name, `ssh-ed25519 ${name}`]));
const scope: Scope = {
  kind: 'reconcile',
  joining: new Set(['w2']),
  startedMembers: new Set(),
  settings: new Set(['time', 'registry', 'mutualTrust']),
  skippedSteps: new Set(),
  brokenMasters: new Set(),
};
const record = buildTestRecord(spec);
const joined = { ...record, nodes: record.nodes.filter(({ name }) => name !== 'w2') };

/**
 * Serializes the other hosts' steps and all signed certificates, given the facts that w1 reports. Omits lines that list w1's own
 * names.
 */
function serializeOtherHosts(reported: Partial<HostFacts>): string {
  const site = assembleSite(spec, clusterUid, buildAllFacts(spec, { w1: reported }), buildTestBundle(spec), {
    record: joined,
    scope,
  });
  const renewal = { groups: leafGroups, nodes: names };
  const steps = [...planSite({ ...site, nodeSshPublicKeys: trust }).steps, ...planRenewal(site, renewal, 'in-turns').steps];
  const leaves = [selectLeavesToIssue(site, new Set(['w2']), 'deployed'), renewedLeaves(site, renewal)];
  return JSON.stringify([leaves, steps.filter(({ host }) => host !== 'w1')], (_, value: unknown) =>
    Array.isArray(value) ? value.filter((line) => !(typeof line === 'string' && line.startsWith('w1,'))) : value,
  );
}

const hostileNames = ['m1', 'M1 ', 'kubernetes.default.svc', '10.0.0.11', 'registry.k8s.io', 'a b', 'x\n10.0.0.5 m1', '*', ''];
const name = fc.oneof(fc.constantFrom(...hostileNames), fc.string({ unit: 'binary', maxLength: 70 }));
const address = fc.constantFrom('10.0.0.11', '10.0.0.5', '10.1.0.1', '127.0.0.1');
const facts: fc.Arbitrary<Partial<HostFacts>> = fc.record(
  {
    hostname: name,
    machineId: name,
    cluster: name,
    clockMs: fc.integer({ min: -8e15, max: 8e15 }),
    skewMs: fc.integer(),
    os: fc.record({ id: name, version: name, name }),
    sshHostKeys: fc.array(fc.constantFrom('ssh-ed25519 AAAA', 'ssh-rsa BBBB'), { maxLength: 3 }),
    cards: fc.array(
      fc.record({
        name,
        mac: name,
        mtu: fc.nat(),
        up: fc.boolean(),
        addresses: fc.array(fc.record({ address, prefix: fc.nat(32) })),
      }),
      { maxLength: 3 },
    ),
  },
  { requiredKeys: [] },
);

it('the facts that a node reports affect no other node and no certificate of its cluster', { timeout: 300_000 }, async () => {
  const honest = serializeOtherHosts({});
  expect(honest.length).toBeGreaterThan(10_000);
  await fc.assert(
    fc.property(facts, (reported) => serializeOtherHosts(reported) === honest),
    { ...hostileCases, numRuns: hostileCases.numRuns / 4 },
  );
});
