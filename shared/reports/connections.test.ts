import { expect, test } from 'vitest';
import { lvsSpec } from '../../test/fixtures/directors.ts';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { sheet } from '../contract/documents.ts';
import { clusterSpec } from '../spec/cluster-spec.ts';
import { connectionSheet } from './connections.ts';

const spec = buildTestSpec();

test.each(['en', 'zh'] as const)("renders a cluster's connections as a table, in %s", async (language) => {
  const { title, head, rows } = sheet.parse(connectionSheet(spec, language));
  const lines = [[title], head, ...rows].map((row) => row.join(' | '));
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(`golden/connections.${language}.txt`);
});

test('includes the load balancer, bastions, the registry and NTP servers', () => {
  const other = clusterSpec.parse({
    ...spec,
    endpoint: { kind: 'external', address: 'api.corp', port: 443 },
    registry: { kind: 'external', address: 'harbor.corp', project: 'k8s' },
    time: { source: 'servers', servers: ['10.0.0.2'] },
    access: { ...spec.access, bastion: { address: '10.9.9.9', user: 'ops', auth: { kind: 'agent' } } },
    mutualTrust: true,
  });
  const rows = connectionSheet(other, 'en').rows.map(([from, , to, , protocol, port]) => `${from} > ${to} ${protocol} ${port}`);
  expect(rows).toEqual(
    expect.arrayContaining([
      'the computer running Barque > bastion TCP 22',
      'bastion, all nodes > nodes TCP 22',
      'all nodes, load balancer > masters TCP 6443',
      'all nodes, users of the cluster > load balancer TCP 443',
      'all nodes > image registry TCP 443',
      'all nodes > NTP servers UDP 123',
    ]),
  );
  expect(rows.join()).not.toContain('VRRP');
});

test("includes SSH, API and declared peer traffic for the endpoint's own hosts", () => {
  const { rows } = connectionSheet(lvsSpec(3, 4), 'en');
  const directorRows = rows.filter((row) => row.join().includes('LVS directors'));
  expect(directorRows.map(([from, , to, , protocol, port]) => [from, to, protocol, port].join(' | '))).toEqual([
    'the computer running Barque | LVS directors | TCP | 22',
    'all nodes, LVS directors | masters | TCP | 6443',
    'LVS directors | LVS directors | VRRP (IP protocol 112) | ',
  ]);
});

/** The test cluster with dual stack; its first nodes have these IPv6 addresses. */
const dualStack = (...addresses: readonly string[]) =>
  clusterSpec.parse({
    ...spec,
    network: { ...spec.network, dualStack: true },
    nodes: spec.nodes.map((node, i) => ({ ...node, nodeAddressV6: addresses[i] })),
  });

test('with dual stack, adds VXLAN, ICMPv6 and NodePorts over IPv6 to the unchanged IPv4 rows', () => {
  const ipv4Rows = connectionSheet(spec, 'en').rows;
  const { rows } = sheet.parse(connectionSheet(dualStack('fd00::e', 'fd00::f', 'fd00::10', 'fd00::11'), 'en'));
  expect(rows.slice(0, ipv4Rows.length)).toEqual(ipv4Rows);
  const nodes = 'all nodes (IPv6) | fd00::e-fd00::11';
  expect(rows.slice(ipv4Rows.length).map((row) => row.slice(0, 6).join(' | '))).toEqual(
    expect.arrayContaining([
      `${nodes} | ${nodes} | UDP | 8472`,
      `${nodes} | ${nodes} | ICMPv6 (IP protocol 58) | `,
      `users of the cluster |  | ${nodes} | TCP | 30000-32767`,
    ]),
  );
  expect(rows.slice(ipv4Rows.length).join()).not.toMatch(/6443|2379|SSH|VRRP/);
});

test.each([
  // the addresses are hexadecimal, so ::20 does not follow ::19
  [['fd00::18', 'fd00::19', 'fd00::20', 'fd00::21'], 'fd00::18, fd00::19, fd00::20, fd00::21'],
  [['fd00::1', 'fd00::2', 'fd00::3'], 'fd00::1, fd00::2, fd00::3, 1 address to be detected at deployment'],
  [[], '4 addresses to be detected at deployment'],
])('lists the IPv6 addresses %j as %s', (addresses, cell) => {
  expect(connectionSheet(dualStack(...addresses), 'en').rows.at(-1)?.[3]).toBe(cell);
});
