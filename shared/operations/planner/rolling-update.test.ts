import { expect, test } from 'vitest';
import { buildTestBundle, clusterUid, buildAllFacts, buildTestSpec } from '../../../test/fixtures/site.ts';
import { buildFoundCluster } from '../../../test/fixtures/found-cluster.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { assembleSite } from '../../cluster/site.ts';
import type { Step } from '../../plan/plan.ts';
import { renew, returnMasterToService } from '../../plan/steps/renewal.ts';
import { step } from '../../plan/step-draft.ts';
import { inUpdateOrder, type NodeUpdate, rollingUpdate } from './rolling-update.ts';

const spec = buildTestSpec();
const site = assembleSite(spec, clusterUid, buildAllFacts(spec), buildTestBundle(spec));
const nodes = site.nodes.filter(({ name }) => ['m2', 'w1'].includes(name));
const drain = { losesPods: false, timeoutSeconds: 300 };
const restart: NodeUpdate = {
  releasesVip: true,
  etcdChanges: [{ kind: 'absent', path: '/change' }],
  healthChecks: [{ kind: 'health-check', check: { name: 'rolled-out', namespaces: [] }, timeoutSeconds: 1 }],
};

const planUpdate = (nodeUpdate: NodeUpdate): Step[] =>
  rollingUpdate(
    site,
    nodes,
    { phase: 'etcd', kind: renew, returnStep: returnMasterToService, needs: ['start'], drain },
    () => nodeUpdate,
  ).map((draft) => step(draft, 1));
const resourceName = (resource: Resource): string =>
  resource.kind === 'health-check'
    ? resource.check.name
    : resource.kind === 'command'
      ? resource.unit.replace(/-.*/, '')
      : resource.kind;
const formatStep = ({ id, host, needs, resources }: Step): string =>
  `${id} on ${host} after ${needs.join()}: ${resources.map(resourceName).join(' ')}`;

test('drains a node before its change and uncordons it once it is Ready, with VIP and etcd steps only for masters', () => {
  expect(planUpdate(restart).map(formatStep)).toEqual([
    'drain/m2 on m2 after start: cordon drained',
    'renew/m2 on m2 after drain/m2: api-servers-ready vip-released etcd-quorum etcd-follower absent etcd-quorum',
    'take-part/m2 on m2 after renew/m2: absent absent api-servers-ready stale-lease-released nodes-ready uncordon rolled-out',
    'await-workloads/m2 on m2 after take-part/m2: workloads-available forget',
    'drain/w1 on m1 after await-workloads/m2: cordon drained',
    'renew/w1 on w1 after drain/w1: absent',
    'take-part/w1 on m1 after renew/w1: nodes-ready uncordon rolled-out',
    'await-workloads/w1 on m1 after take-part/w1: workloads-available forget',
  ]);
});

test('does not drain a node that an interrupted run already changed, but uncordons it and waits for its workloads', () => {
  expect(planUpdate({ releasesVip: false }).slice(3).map(formatStep)).toEqual([
    'renew/w1 on w1 after await-workloads/m2: ',
    'take-part/w1 on m1 after renew/w1: nodes-ready uncordon',
    'await-workloads/w1 on m1 after take-part/w1: workloads-available forget',
  ]);
});

test('labels only a node that it cordons, and uncordons only a labelled node', () => {
  const [cordon, uncordon] = planUpdate(restart)
    .flatMap(({ resources }) => resources)
    .flatMap((resource): unknown[] =>
      resource.kind === 'command' && resource.argv.includes('patch')
        ? [JSON.parse(resource.argv.at(-1)?.replace('--patch=', '') ?? '')]
        : [],
    );
  const path = '/metadata/labels/barque-cordoned';
  expect(cordon).toMatchObject([{ op: 'test', value: null }, { value: true }, { op: 'add', path }]);
  expect(uncordon).toMatchObject([{ op: 'remove', path }, { value: false }]);
});

test.each([
  ["etcd's leader and then the VIP's holder come last", { holder: 'm1', leader: 'm2' }, ['m3', 'm2', 'm1']],
  ['a master that is down comes first, even with the VIP', { holder: 'm3', leader: 'm1', down: 'm3' }, ['m3', 'm2', 'm1']],
])('the order of the masters: %s', (_, { holder, leader, down }: { holder: string; leader: string; down?: string }, order) => {
  const found = buildFoundCluster(spec);
  const hosts = found.observed.hosts.map((view) => ({
    ...view,
    ...(view.etcd && { etcd: { ...view.etcd, leads: view.host === leader } }),
    ...(view.host === down && { api: { kind: 'silent', said: '' } as const }),
  }));
  const vip = { address: spec.endpoint.address, prefix: 24 };
  const withVip = found.nodes.map((node) => {
    const cards = node.facts.cards.map((card) => ({ ...card, addresses: node.name === holder ? [vip] : [] }));
    return { ...node, facts: { ...node.facts, cards } };
  });
  expect(inUpdateOrder(spec, { ...found.observed, hosts }, withVip).map(({ name }) => name)).toEqual(order);
});
