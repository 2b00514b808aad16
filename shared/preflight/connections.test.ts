import { expect, test } from 'vitest';
import { runCheckSummary, runCheckParams } from '../../test/fixtures/findings.ts';
import type { MissedConnection } from '../model/connectivity.ts';
import { connections } from './connections.ts';

const miss = (flow: string, to: string, outcome: MissedConnection['outcome'] = 'failed'): MissedConnection => ({
  flow,
  to,
  outcome,
});
const withMisses = (...missed: MissedConnection[]) => ({ neighbours: { as: '', missed } });

test('failed connections cause one finding per port or protocol, listing all pairs of nodes', () => {
  const facts = {
    m1: withMisses(miss('TCP 2379', 'm2'), miss('TCP 2379', 'm3')),
    m2: withMisses(miss('TCP 2379', 'm3'), miss('VRRP', 'm1'), { ...miss('name', 'w1'), found: '10.9.9.9' }),
  };
  expect(runCheckSummary(connections, { facts })).toEqual([
    'blocker - check.connections',
    'warning - check.connections',
    'warning - check.name-elsewhere',
  ]);
  expect(runCheckParams(connections, { facts })).toEqual([
    { flow: 'TCP 2379', between: ['m1 → m2', 'm1 → m3', 'm2 → m3'] },
    { flow: 'VRRP', between: ['m2 → m1'] },
    { between: ['m2 → w1 (10.9.9.9)'] },
  ]);
});

test('a port behind a firewall that the deployment will open counts as untested', () => {
  const facts = { m1: withMisses(miss('TCP 10250', 'm2'), miss('MTU 9000', 'm2')), m2: { firewalls: ['ufw'] } };
  expect(runCheckSummary(connections, { facts })).toEqual([
    'warning - check.large-packets',
    'warning - check.connections-not-tried',
  ]);
  expect(runCheckSummary(connections, { facts, spec: { firewall: 'leave' } })).toContain('blocker - check.connections');
});

test('an untested connection is a warning, unless a process listens on the port', () => {
  const facts = { m2: withMisses(miss('UDP 123', 'm1', 'listens'), miss('VRRP', 'm3', 'time')) };
  expect(runCheckParams(connections, { facts })).toEqual([{ why: 'time', flows: ['VRRP'], between: ['m2 → m3'] }]);
});
