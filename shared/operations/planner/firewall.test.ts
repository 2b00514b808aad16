import { describe, expect, test } from 'vitest';
import { buildTestRecord } from '../../../test/fixtures/cluster.ts';
import { buildTestBundle, clusterUid, buildAllFacts, buildTestSpec } from '../../../test/fixtures/site.ts';
import { clusterSpec } from '../../spec/cluster-spec.ts';
import { assembleSite } from '../../cluster/site.ts';
import { nodeFirewallRules } from './firewall.ts';
import { planSite } from './plan.ts';

const spec = buildTestSpec({ workers: 2 });
const withUfw = { firewalls: ['ufw'] };
const facts = buildAllFacts(spec, { m1: withUfw, m2: withUfw, w1: withUfw });
const site = assembleSite(spec, clusterUid, facts, buildTestBundle(spec));
const rulesOn = (name: string) => {
  const node = site.nodes.find((one) => one.name === name);
  return node === undefined ? [] : nodeFirewallRules(site, node);
};

describe('the firewall rules of a node', () => {
  test('allow exactly the required inbound traffic, by source', () => {
    expect(rulesOn('m1')).toEqual([
      'tcp 10250 10.0.0.12/31',
      'tcp 10250 10.1.0.2/31',
      'tcp 10250 10.244.0.0/16',
      'udp 8472 10.0.0.12/31',
      'udp 8472 10.1.0.2/31',
      'tcp 6443 0.0.0.0/0',
      'tcp 2379 10.0.0.12/31',
      'tcp 2380 10.0.0.12/31',
      'vrrp - 10.0.0.12/31',
      'from - 10.244.0.0/16',
      'to - 10.244.0.0/16',
    ]);
    expect(rulesOn('w1').filter((rule) => !rule.includes('10.244.'))).toEqual([
      ...['tcp 10250 10.0.0.11/32', 'tcp 10250 10.0.0.12/31', 'tcp 10250 10.1.0.3/32'],
      ...['udp 8472 10.0.0.11/32', 'udp 8472 10.0.0.12/31', 'udp 8472 10.1.0.3/32'],
    ]);
  });

  test('allow VRRP from a master that was removed while offline, so that two hosts never hold the VIP', () => {
    const rules = nodeFirewallRules({ ...site, removedHostAddresses: ['10.0.0.99'] }, site.first);
    expect(rules.filter((rule) => rule.includes('10.0.0.99'))).toEqual(['vrrp - 10.0.0.99/32']);
  });

  test('include unreachable nodes', () => {
    const record = buildTestRecord(spec, 'deployed');
    const reached = new Map([...facts].filter(([name]) => name !== 'm3'));
    const degraded = assembleSite(spec, clusterUid, reached, buildTestBundle(spec), { record });
    expect(nodeFirewallRules(degraded, degraded.first)).toEqual(rulesOn('m1'));
  });
});

describe('a plan', () => {
  const firewallStepIds = ({ steps }: ReturnType<typeof planSite>) =>
    steps.filter(({ title }) => title === 'firewall').map(({ id }) => id);

  test('opens the active firewalls before anything is transferred to their hosts', () => {
    const plan = planSite(site);
    expect(firewallStepIds(plan)).toEqual(['firewall/m1', 'firewall/m2', 'firewall/w1']);
    expect(plan.steps.find(({ id }) => id === 'runtime/w1')?.needs).toEqual(['firewall/w1', 'firewall/m1']);
  });

  test('does not touch firewalls with `firewall: leave`', () => {
    const unmanaged = clusterSpec.parse({ ...spec, firewall: 'leave' });
    expect(firewallStepIds(planSite(assembleSite(unmanaged, clusterUid, facts, buildTestBundle(unmanaged))))).toEqual([]);
  });

  test('opens the firewalls of existing nodes for a joining node before it continues', () => {
    const scope = { kind: 'reconcile', joining: new Set(['w1']), startedMembers: new Set<string>() } as const;
    const known = {
      record: buildTestRecord(spec, 'deployed'),
      scope: { ...scope, settings: new Set<never>(), brokenMasters: new Set<never>(), skippedSteps: new Set<string>() },
    };
    const plan = planSite(assembleSite(spec, clusterUid, facts, buildTestBundle(spec), known));
    expect(plan.steps.find(({ id }) => id === 'firewall/w1')?.needs).toEqual(['prepare/w1', 'firewall/m1', 'firewall/m2']);
    expect(plan.steps.find(({ id }) => id === 'firewall/m2')?.needs).toEqual(['prepare/m2']);
  });
});
