import { expect, test } from 'vitest';
import { buildObservedHosts, buildTestRecord } from '../../../../test/fixtures/cluster.ts';
import { buildAllFacts, buildTestBundle, buildTestSpec, clusterUid } from '../../../../test/fixtures/site.ts';
import { assembleSite } from '../../../cluster/site.ts';
import { firewallPaths } from '../../../components/firewall/resources.ts';
import type { HostFacts } from '../../../model/facts.ts';
import { layout } from '../../../model/layout.ts';
import type { HostView } from '../../../model/observed.ts';
import { buildPlan } from '../../planner/plan.ts';
import { planWith } from '../../queries.fixture.ts';
import { listUnmovedNodes, locationOf } from '../targets.ts';
import { isRollingMove } from './choose.ts';
import { moveNodes } from './nodes.ts';

const firewalls: HostFacts['firewalls'] = ['nftables'];
const newAddress = (address: string) => address.replace(/\d+$/, (host) => String(100 + Number(host)));

function buildHosts(masters: number, moving: readonly string[]) {
  const record = buildTestRecord(buildTestSpec({ masters, workers: 2 }));
  const hosts = record.spec.nodes.map((row) => {
    const to = moving.includes(row.name) ? { ...row, address: newAddress(row.address) } : row;
    return { name: row.name, from: locationOf(row), to: locationOf(to), hostKeys: [] };
  });
  return { record, hosts };
}

/** Plans the move of one node in a cluster with firewalls. */
function planMove(name: string, hasOldAddress: boolean, views: Readonly<Record<string, Partial<HostView>>> = {}) {
  const { record, hosts } = buildHosts(3, [name]);
  const { spec } = record;
  const facts = hosts.map(({ name: host, from, to }) => {
    const addresses = [...new Set([...(hasOldAddress ? [from.address] : []), to.address])].map((address) => ({
      address,
      prefix: 24,
    }));
    const cards = [{ name: 'eth0', mac: '02:00:00:00:00:01', mtu: 1500, up: true, addresses }];
    return [host, { cluster: clusterUid, firewalls, cards }] as const;
  });
  const site = assembleSite(spec, clusterUid, buildAllFacts(spec, Object.fromEntries(facts)), buildTestBundle(spec), { record });
  const observed = buildObservedHosts(spec, views);
  const cluster = { ...site, bundle: undefined, record, state: { kind: 'running' as const }, observed, backups: [] };
  const request = { operation: 'move-nodes', requestedAt: '20260131-103005', hosts } as const;
  const planned = planWith(moveNodes, cluster, request, ({ argv }) => {
    if (argv.includes(layout.kubeletFlags)) return { status: 0, output: '--node-ip=10.9.9.9' };
    if (argv.some((word) => word.endsWith('/kube-apiserver.yaml'))) return { status: 0, output: 'spec: { containers: [{}] }' };
    const files = 'ETCD_INITIAL_ADVERTISE_PEER_URLS=https://10.9.9.9 /run/barque/keepalived';
    return { status: 0, output: argv[0] === 'cat' ? files : '{"kind":"List","items":[]}' };
  });
  const { steps } = planned.refused.length > 0 ? { steps: [] } : buildPlan(planned.site, planned.steps);
  const firewallOf = (host: string) =>
    JSON.stringify(
      steps
        .flatMap((step) => (step.host === host ? step.resources : []))
        .find((one) => 'path' in one && one.path === firewallPaths.rules),
    );
  const finalRecord = planned.recordOnSuccess(planned.recordAtStart?.(record) ?? record) ?? record;
  const etcdIps = planned.leaves.find(({ group }) => group === 'etcd')?.identity.sans.ip;
  return { planned, steps, firewallOf, etcdIps, unfinished: listUnmovedNodes(finalRecord).map((node) => node.name) };
}

test('a master with both addresses is drained, and is accepted under both until the move is run again', () => {
  const { planned, steps, firewallOf, etcdIps, unfinished } = planMove('m1', true);
  expect(planned.refused).toEqual([]);
  expect(steps.filter(({ id }) => id.endsWith('/m1')).map(({ title, host }) => `${title} ${host}`)).toEqual([
    ...['drain m1', 'stop-moving-node m1', 'move-node m1', 'update-etcd-peer-url m2', 'update-system-addresses m2'],
    ...['start-moved-node m1', 'await-system-pods m2', 'return-to-service m1', 'await-workloads m1'],
  ]);
  expect(etcdIps).toEqual(['10.0.0.11', '10.0.0.111', '127.0.0.1']);
  expect(firewallOf('m2')).toMatch(/2380 10\.0\.0\.11\b.*2380 10\.0\.0\.111\b/);
  expect([unfinished, planned.followUps.map(({ code }) => code)]).toEqual([['m1'], ['move.remove-old-address']]);
});

test('a master that has lost its old address is not drained, and is accepted only under the new one', () => {
  const { planned, steps, firewallOf, etcdIps, unfinished } = planMove('m1', false);
  expect(steps.map(({ title }) => title)).not.toContain('drain');
  expect(etcdIps).toEqual(['10.0.0.111', '127.0.0.1']);
  expect(firewallOf('m2')).toMatch(/2380 10\.0\.0\.111\b/);
  expect(firewallOf('m2')).not.toMatch(/10\.0\.0\.11\b/);
  expect([unfinished, planned.followUps]).toEqual([[], []]);
});

test('a master does not move while another one is down, but a worker does', () => {
  const down = { m3: { etcd: undefined } };
  expect(planMove('m1', true, down).planned.refused).toMatchObject([{ code: 'move.node-unavailable', host: 'm3' }]);
  expect(planMove('w1', true, down).planned.refused).toEqual([]);
});

test.each([
  { masters: 3, moving: ['m2', 'w1', 'w2'], vip: '10.0.0.5', isRolling: true },
  { masters: 3, moving: [], vip: '10.0.0.6', isRolling: true },
  { masters: 1, moving: ['w1'], vip: '10.0.0.5', isRolling: true },
  { masters: 3, moving: ['m1', 'm2'], vip: '10.0.0.5', isRolling: false },
  { masters: 3, moving: ['w1'], vip: '10.0.0.6', isRolling: false },
  { masters: 2, moving: ['m1'], vip: '10.0.0.5', isRolling: false },
])(
  'with $masters masters, moving $moving with the VIP $vip is a rolling update: $isRolling',
  ({ masters, moving, vip, isRolling }) => {
    const { record, hosts } = buildHosts(masters, moving);
    expect(isRollingMove(record, { hosts, endpoint: { from: '10.0.0.5', to: vip } })).toBe(isRolling);
  },
);
