import { expect, test } from 'vitest';
import { found, params } from '../../test/fixtures/findings.ts';
import type { Missed } from '../model/neighbours.ts';
import { connections } from './connections.ts';

const miss = (flow: string, to: string, outcome: Missed['outcome'] = 'failed'): Missed => ({ flow, to, outcome });
const withMisses = (...missed: Missed[]) => ({ neighbours: { as: '', missed } });

test('failed connections are one finding per port or protocol, listing all pairs of nodes', () => {
  const facts = {
    m1: withMisses(miss('TCP 2379', 'm2'), miss('TCP 2379', 'm3')),
    m2: withMisses(miss('TCP 2379', 'm3'), miss('VRRP', 'm1'), { ...miss('name', 'w1'), found: '10.9.9.9' }),
  };
  expect(found(connections, { facts })).toEqual([
    'blocker - check.connections',
    'warning - check.connections',
    'warning - check.name-elsewhere',
  ]);
  expect(params(connections, { facts })).toEqual([
    { flow: 'TCP 2379', between: ['m1 → m2', 'm1 → m3', 'm2 → m3'] },
    { flow: 'VRRP', between: ['m2 → m1'] },
    { between: ['m2 → w1 (10.9.9.9)'] },
  ]);
});

test('a port behind a firewall that the deployment will open counts as untested', () => {
  const facts = { m1: withMisses(miss('TCP 10250', 'm2'), miss('MTU 9000', 'm2')), m2: { firewalls: ['ufw'] } };
  expect(found(connections, { facts })).toEqual(['warning - check.large-packets', 'warning - check.connections-not-tried']);
  expect(found(connections, { facts, spec: { firewall: 'leave' } })).toContain('blocker - check.connections');
});

test('an untested connection is a warning, unless a process listens on the port', () => {
  const facts = { m2: withMisses(miss('UDP 123', 'm1', 'listens'), miss('VRRP', 'm3', 'time')) };
  expect(params(connections, { facts })).toEqual([{ why: 'time', flows: ['VRRP'], between: ['m2 → m3'] }]);
});
