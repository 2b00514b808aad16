import { describe, expect, test } from 'vitest';
import { bundleOf, clusterUid, factsOfAll, specOf, type FixtureOptions } from '../../../test/fixtures/site.ts';
import { leafGroups, type LeafGroup } from '../../cluster/certificates/leaves.ts';
import { holdsSecret } from '../../model/content.ts';
import type { Plan, Step } from '../../plan/plan.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { siteOf, type Site } from '../../cluster/site.ts';
import { planRenewal, renewedLeaves } from './renew.ts';

function siteWith(options: FixtureOptions = {}): Site {
  const spec = specOf(options);
  return siteOf(spec, clusterUid, factsOfAll(spec), bundleOf(spec));
}
interface Chosen {
  readonly groups?: readonly LeafGroup[];
  readonly nodes?: readonly string[];
}
const plan = (options: FixtureOptions = {}, { groups = leafGroups, nodes }: Chosen = {}): Plan => {
  const site = siteWith(options);
  return planRenewal(site, { groups, nodes: nodes ?? site.nodes.map((node) => node.name) });
};
const stepOf = ({ steps }: Plan, id: string): Step => {
  const found = steps.find((one) => one.id === id);
  if (!found) throw new Error(`no step ${id}`);
  return found;
};
const nameOf = (resource: Resource): string =>
  resource.kind === 'proof' ? resource.proof.name : 'path' in resource ? resource.path : resource.kind;
const names = (step: Step): string[] => step.resources.map(nameOf);

describe('the plan of a renewal', () => {
  test.each(['external', 'stacked'] as const)('has the steps of the golden file (%s etcd)', async (topology) => {
    const text = plan({ topology })
      .steps.map((step) =>
        [`${step.id} after ${step.needs.join(', ') || 'nothing'}`, ...names(step).map((name) => `  ${name}`)].join('\n'),
      )
      .join('\n');
    await expect(`${text}\n`).toMatchFileSnapshot(`golden/renew-${topology}.txt`);
  });

  test('is always the same for the same site and request', () => {
    expect(plan()).toEqual(plan());
  });

  test('changes one master after the other, each back in service before the next is taken out', () => {
    const { steps } = plan({ masters: 5 });
    const turns = steps.filter((step) => step.title === 'renew');
    expect(turns.map((step) => step.needs)).toEqual([[], ['take-part/m1'], ['take-part/m2'], ['take-part/m3'], ['take-part/m4']]);
    for (const step of turns)
      expect(stepOf({ cluster: '', kubernetes: '', steps }, `take-part/${step.host}`).needs).toEqual([step.id]);
  });

  test('changes nothing before the other masters are ready, this master is out of service and its member is no leader', () => {
    const order = names(stepOf(plan(), 'renew/m2'));
    const first = order.findIndex((name) => name.startsWith('/'));
    expect(order.slice(0, first)).toEqual(['api-servers-ready', 'stands-aside', 'etcd-quorum', 'follows']);
  });

  test('tests that a restarted component serves the new certificate before the master is back in service', () => {
    const order = names(stepOf(plan(), 'renew/m2'));
    expect(order.at(-1)).toBe('serves');
    expect(order.indexOf('serves')).toBeGreaterThan(order.indexOf('service'));
    expect(names(stepOf(plan(), 'take-part/m2'))).toEqual([
      '/run/barque/keepalived/aside',
      '/etc/barque/keepalived/aside',
      'api-servers-ready',
    ]);
  });

  test('of a cluster that refuses all credentials has etcd ready before the kubelets start API servers', () => {
    const site = siteWith();
    const whole = { groups: leafGroups, nodes: site.nodes.map((node) => node.name) };
    const order = names(stepOf(planRenewal(site, whole, 'together'), 'renew/m2')).filter((name) => !name.startsWith('/'));
    const [etcd, quorum, , kubelet] = order;
    expect([etcd, quorum, kubelet]).toEqual(['service', 'etcd-quorum', 'service']);
    expect(order.indexOf('static-pods')).toBeGreaterThan(order.lastIndexOf('service'));
  });

  test('never installs a CA', () => {
    for (const topology of ['external', 'stacked'] as const) {
      const files = plan({ topology }).steps.flatMap((step) => step.resources.filter((r) => r.kind === 'file'));
      expect(files.filter((file) => /(^|\/|-)(ca|sa)\.(crt|key|pub)$/.test(file.path))).toEqual([]);
      for (const file of files)
        if (file.path.endsWith('.key') || file.path.endsWith('.conf'))
          expect([file.path, file.mode, holdsSecret(file.content)]).toEqual([file.path, 0o600, true]);
    }
  });

  test('of only kubeconfigs moves no address and restarts no API server', () => {
    const order = names(stepOf(plan({}, { groups: ['kubeconfigs'] }), 'renew/m1'));
    expect(order).not.toContain('stands-aside');
    const pods = stepOf(plan({}, { groups: ['kubeconfigs'] }), 'renew/m1').resources.find((r) => r.kind === 'static-pods');
    expect(pods?.pods.map((pod) => pod.component)).toEqual(['kube-controller-manager', 'kube-scheduler']);
  });

  test('of one node changes nothing on another, not even shared certificates', () => {
    const site = siteWith();
    const one = { groups: leafGroups, nodes: ['m2'] };
    expect(
      new Set(
        planRenewal(site, one)
          .steps.filter((step) => step.phase !== 'verify')
          .map((step) => step.host),
      ),
    ).toEqual(new Set(['m2']));
    expect(renewedLeaves(site, one).map((leaf) => leaf.names.certificate)).not.toContain('pki.etcd.client.crt');
    const all = { groups: leafGroups, nodes: site.nodes.map((node) => node.name) };
    expect(renewedLeaves(site, all).map((leaf) => leaf.names.certificate)).toContain('pki.etcd.client.crt');
  });

  test('changes only the kubelet of a worker', () => {
    expect(
      plan({}, { nodes: ['w1'] })
        .steps.filter((step) => step.phase !== 'verify')
        .map((step) => step.id),
    ).toEqual(['renew-kubelet/w1']);
  });

  test('does not move the address or the leadership of a single master', () => {
    const order = names(stepOf(plan({ masters: 1, workers: 0 }), 'renew/m1'));
    for (const name of ['stands-aside', 'follows']) expect(order).not.toContain(name);
  });
});
