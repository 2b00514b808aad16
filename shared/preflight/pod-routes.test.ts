import { expect, test } from 'vitest';
import { buildNic, runCheckSummary } from '../../test/fixtures/findings.ts';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { podRoutes } from './pod-routes.ts';

const { network } = buildTestSpec();
const flannel = (backend: 'vxlan' | 'host-gw') => ({ network: { ...network, plugin: { kind: 'flannel' as const, backend } } });

test('host-gw needs all nodes in one subnet; VXLAN does not', () => {
  expect(runCheckSummary(podRoutes, { spec: flannel('host-gw'), workers: 0 })).toEqual([]);
  // the worker is in another network
  expect(runCheckSummary(podRoutes, { spec: flannel('host-gw') })).toEqual(['blocker - check.pods-beyond-networks']);
  expect(runCheckSummary(podRoutes, { spec: flannel('vxlan') })).toEqual([]);
});

test("nodes with different prefix lengths share a subnet if each address is in the other node's subnet", () => {
  const facts = { m2: { cards: [buildNic('eth0', '10.0.0.12', 16)] } };
  expect(runCheckSummary(podRoutes, { spec: flannel('host-gw'), workers: 0, facts })).toEqual([]);
});

test('warns that an unmanaged firewalld rejects routed traffic from hosts to pods', () => {
  const facts = { m1: { firewalls: ['firewalld'] }, m2: { firewalls: ['ufw'] } };
  const reported = (backend: 'host-gw' | 'vxlan', firewall: 'leave' | 'manage') =>
    runCheckSummary(podRoutes, { spec: { ...flannel(backend), firewall }, workers: 0, facts });
  expect(reported('host-gw', 'leave')).toEqual(['warning m1 check.pods-behind-firewalld']);
  expect([...reported('vxlan', 'leave'), ...reported('host-gw', 'manage')]).toEqual([]);
});
