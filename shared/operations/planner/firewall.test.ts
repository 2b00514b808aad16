import { describe, expect, test } from 'vitest';
import { recordFor } from '../../../test/fixtures/cluster.ts';
import { bundleOf, clusterUid, factsOfAll, specOf } from '../../../test/fixtures/site.ts';
import { clusterSpec } from '../../spec/cluster-spec.ts';
import { siteOf } from '../../cluster/site.ts';
import { rulesFor } from './firewall.ts';
import { planSite } from './plan.ts';

const spec = specOf({ workers: 2 });
const running = { firewalls: ['ufw'] };
const facts = factsOfAll(spec, { m1: running, m2: running, w1: running });
const site = siteOf(spec, clusterUid, facts, bundleOf(spec));
const rulesOn = (name: string) => {
  const node = site.nodes.find((one) => one.name === name);
  return node === undefined ? [] : rulesFor(site, node);
};

describe('the rules of a node', () => {
  test('let in exactly what it is to receive, by where that comes from', () => {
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

  test('let in the VRRP of a master that was removed while it was off: unheard, it would take the VIP too', () => {
    const rules = rulesFor({ ...site, gone: ['10.0.0.99'] }, site.first);
    expect(rules.filter((rule) => rule.includes('10.0.0.99'))).toEqual(['vrrp - 10.0.0.99/32']);
  });

  test('also name nodes that were not reached', () => {
    const record = recordFor(spec, 'standing');
    const reached = new Map([...facts].filter(([name]) => name !== 'm3'));
    const degraded = siteOf(spec, clusterUid, reached, bundleOf(spec), { record });
    expect(rulesFor(degraded, degraded.first)).toEqual(rulesOn('m1'));
  });
});

describe('a plan', () => {
  const idsOf = ({ steps }: ReturnType<typeof planSite>) => steps.filter(({ title }) => title === 'firewall').map(({ id }) => id);

  test('opens the firewalls that run, before anything is brought to their hosts', () => {
    const plan = planSite(site);
    expect(idsOf(plan)).toEqual(['firewall/m1', 'firewall/m2', 'firewall/w1']);
    expect(plan.steps.find(({ id }) => id === 'runtime/w1')?.needs).toEqual(['firewall/w1', 'firewall/m1']);
  });

  test('leaves them alone if the spec says so', () => {
    const left = clusterSpec.parse({ ...spec, firewall: 'leave' });
    expect(idsOf(planSite(siteOf(left, clusterUid, facts, bundleOf(left))))).toEqual([]);
  });

  test('has the others let a new node in before anything is done there', () => {
    const scope = { kind: 'follow', joining: new Set(['w1']), started: new Set<string>() } as const;
    const known = {
      record: recordFor(spec, 'standing'),
      scope: { ...scope, settings: new Set<never>(), ailing: new Set<never>(), left: new Set<string>() },
    };
    const plan = planSite(siteOf(spec, clusterUid, facts, bundleOf(spec), known));
    expect(plan.steps.find(({ id }) => id === 'firewall/w1')?.needs).toEqual(['prepare/w1', 'firewall/m1', 'firewall/m2']);
    expect(plan.steps.find(({ id }) => id === 'firewall/m2')?.needs).toEqual(['prepare/m2']);
  });
});
