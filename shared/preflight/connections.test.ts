import { expect, test } from 'vitest';
import { found, params } from '../../test/fixtures/findings.ts';
import type { Missed } from '../model/neighbours.ts';
import { connections } from './connections.ts';

const one = (flow: string, to: string, outcome: Missed['outcome'] = 'failed'): Missed => ({ flow, to, outcome });
const tried = (...missed: Missed[]) => ({ neighbours: { as: '', missed } });

test('what does not get through is one finding for each flow, with all pairs', () => {
  const facts = {
    m1: tried(one('TCP 2379', 'm2'), one('TCP 2379', 'm3')),
    m2: tried(one('TCP 2379', 'm3'), one('VRRP', 'm1'), { ...one('name', 'w1'), found: '10.9.9.9' }),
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

test('a port behind a firewall that the deployment opens was not tried', () => {
  const facts = { m1: tried(one('TCP 10250', 'm2'), one('MTU 9000', 'm2')), m2: { firewalls: ['ufw'] } };
  expect(found(connections, { facts })).toEqual(['warning - check.large-packets', 'warning - check.connections-not-tried']);
  expect(found(connections, { facts, spec: { firewall: 'leave' } })).toContain('blocker - check.connections');
});

test('what was not tried is a warning, unless a program listens there', () => {
  const facts = { m2: tried(one('UDP 123', 'm1', 'listens'), one('VRRP', 'm3', 'time')) };
  expect(params(connections, { facts })).toEqual([{ why: 'time', flows: ['VRRP'], between: ['m2 → m3'] }]);
});
