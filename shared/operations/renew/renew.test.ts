import { describe, expect, test } from 'vitest';
import { buildTestBundle, clusterUid, buildAllFacts, buildTestSpec, type FixtureOptions } from '../../../test/fixtures/site.ts';
import { leafGroups, type LeafGroup } from '../../cluster/certificates/leaves.ts';
import { containsSecret } from '../../model/content.ts';
import type { Plan, Step } from '../../plan/plan.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { assembleSite, type Site } from '../../cluster/site.ts';
import { planRenewal, renewedLeaves } from './renew.ts';
import { releasedCheckName } from '../../plan/resources/health-check.ts';

function buildSite(options: FixtureOptions = {}): Site {
  const spec = buildTestSpec(options);
  return assembleSite(spec, clusterUid, buildAllFacts(spec), buildTestBundle(spec));
}
interface Selection {
  readonly groups?: readonly LeafGroup[];
  readonly nodes?: readonly string[];
}
const plan = (options: FixtureOptions = {}, { groups = leafGroups, nodes }: Selection = {}): Plan => {
  const site = buildSite(options);
  return planRenewal(site, { groups, nodes: nodes ?? site.nodes.map((node) => node.name) });
};
const findStep = ({ steps }: Plan, id: string): Step => {
  const found = steps.find((one) => one.id === id);
  if (!found) throw new Error(`no step ${id}`);
  return found;
};
const resourceName = (resource: Resource): string =>
  resource.kind === 'health-check' ? resource.check.name : 'path' in resource ? resource.path : resource.kind;
const releasedName = (resource: Resource): string =>
  resource.kind === 'health-check' ? releasedCheckName(resource.check) : resourceName(resource);
const resourceNames = (step: Step): string[] => step.resources.map(resourceName);

describe('the plan of a certificate renewal', () => {
  test.each(['external', 'stacked'] as const)('has steps that match the snapshot (%s etcd)', async (topology) => {
    const text = plan({ topology })
      .steps.map((step) =>
        [
          `${step.id} after ${step.needs.join(', ') || 'nothing'}`,
          ...step.resources.map(releasedName).map((name) => `  ${name}`),
        ].join('\n'),
      )
      .join('\n');
    await expect(`${text}\n`).toMatchFileSnapshot(`golden/renew-${topology}.txt`);
  });

  test('is deterministic for the same hosts and request', () => {
    expect(plan()).toEqual(plan());
  });

  test('updates one master at a time, and returns each to service before the next', () => {
    const { steps } = plan({ masters: 5 });
    const renewSteps = steps.filter((step) => step.title === 'renew');
    expect(renewSteps.map((step) => step.needs)).toEqual([
      [],
      ['take-part/m1'],
      ['take-part/m2'],
      ['take-part/m3'],
      ['take-part/m4'],
    ]);
    for (const step of renewSteps)
      expect(findStep({ cluster: '', kubernetes: '', steps }, `take-part/${step.host}`).needs).toEqual([step.id]);
  });

  test('changes no file on a master until the others are ready and it has released the VIP and the etcd leadership', () => {
    const order = resourceNames(findStep(plan(), 'renew/m2'));
    const first = order.findIndex((name) => name.startsWith('/'));
    expect(order.slice(0, first)).toEqual(['api-servers-ready', 'vip-released', 'etcd-quorum', 'etcd-follower']);
  });

  test('verifies that a restarted component serves the new certificate before the master returns to service', () => {
    const order = resourceNames(findStep(plan(), 'renew/m2'));
    expect(order.at(-1)).toBe('certificate-served');
    expect(order.indexOf('certificate-served')).toBeGreaterThan(order.indexOf('service'));
    expect(resourceNames(findStep(plan(), 'take-part/m2'))).toEqual([
      '/run/barque/keepalived/aside',
      '/etc/barque/keepalived/aside',
      'api-servers-ready',
      'stale-lease-released',
    ]);
  });

  test('lets a stacked etcd member reload its certificates, and checks that it serves them', () => {
    const { resources } = findStep(plan({ topology: 'stacked' }), 'renew/m2');
    const restarted = resources.flatMap((one) => (one.kind === 'static-pods' ? one.pods.map(({ component }) => component) : []));
    expect(restarted).toEqual(['kube-apiserver', 'kube-controller-manager', 'kube-scheduler']);
    expect(JSON.stringify(resources)).toContain(
      '"name":"certificate-served","certificate":"/etc/kubernetes/pki/etcd/server.crt"',
    );
  });

  test('stops the API server after its last file and just before an external etcd member restarts', () => {
    const kinds = findStep(plan(), 'renew/m2').resources.map(({ kind }) => kind);
    expect(kinds.slice(kinds.lastIndexOf('file') + 1).slice(0, 2)).toEqual(['restarted', 'service']);
  });

  test('waits for etcd before the kubelets start the API servers if the certificates have expired', () => {
    const site = buildSite();
    const fullRenewal = { groups: leafGroups, nodes: site.nodes.map((node) => node.name) };
    const order = resourceNames(findStep(planRenewal(site, fullRenewal, 'together'), 'renew/m2')).filter(
      (name) => !name.startsWith('/'),
    );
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
          expect([file.path, file.mode, containsSecret(file.content)]).toEqual([file.path, 0o600, true]);
    }
  });

  test('neither moves the VIP nor restarts the API server when only kubeconfigs are renewed', () => {
    const order = resourceNames(findStep(plan({}, { groups: ['kubeconfigs'] }), 'renew/m1'));
    expect(order).not.toContain('vip-released');
    const pods = findStep(plan({}, { groups: ['kubeconfigs'] }), 'renew/m1').resources.find((r) => r.kind === 'static-pods');
    expect(pods?.pods.map((pod) => pod.component)).toEqual(['kube-controller-manager', 'kube-scheduler']);
  });

  test('changes no other node and no shared certificate when one node is selected', () => {
    const site = buildSite();
    const oneNode = { groups: leafGroups, nodes: ['m2'] };
    expect(
      new Set(
        planRenewal(site, oneNode)
          .steps.filter((step) => step.phase !== 'verify')
          .map((step) => step.host),
      ),
    ).toEqual(new Set(['m2']));
    expect(renewedLeaves(site, oneNode).map((leaf) => leaf.names.certificate)).not.toContain('pki.etcd.client.crt');
    const allNodes = { groups: leafGroups, nodes: site.nodes.map((node) => node.name) };
    expect(renewedLeaves(site, allNodes).map((leaf) => leaf.names.certificate)).toContain('pki.etcd.client.crt');
  });

  test('changes only the kubelet of a worker', () => {
    expect(
      plan({}, { nodes: ['w1'] })
        .steps.filter((step) => step.phase !== 'verify')
        .map((step) => step.id),
    ).toEqual(['renew-kubelet/w1']);
  });

  test('does not move the VIP or the etcd leadership with a single master', () => {
    const order = resourceNames(findStep(plan({ masters: 1, workers: 0 }), 'renew/m1'));
    for (const name of ['vip-released', 'etcd-follower']) expect(order).not.toContain(name);
  });
});
