import { expect, test } from 'vitest';
import { emptyNode } from '../../shared/spec/draft/draft.ts';
import type { HostFacts } from '../../shared/model/facts.ts';
import { restoreSurveyedHosts, withoutRegistryResults, type HostState } from './hosts.ts';

const facts: HostFacts = {
  hostname: 'm1',
  machineId: 'a',
  os: { id: 'debian', version: '12', name: 'Debian' },
  kernel: '6.1.0',
  arch: 'amd64',
  cpus: 2,
  memoryBytes: 1,
  swapBytes: 0,
  cgroup: 'v2',
  systemd: true,
  selinux: 'absent',
  firewalls: [],
  cards: [],
  listeners: [],
  clockMs: 0,
  skewMs: 0,
  mounts: [],
  programs: [],
  present: [],
  answering: [],
};

test('changing the registry discards the registry test results, and no other host facts', () => {
  const before = new Map<string, HostState>([
    ['m1', { state: 'probed', facts: { ...facts, registry: { outcome: 'served', detail: '' } } }],
    ['m2', { state: 'probed', facts }],
    ['m3', { state: 'connecting' }],
  ]);
  const after = withoutRegistryResults(before);
  expect(after.get('m1')).toEqual({ state: 'probed', facts });
  for (const name of ['m2', 'm3']) expect(after.get(name)).toBe(before.get(name));
});

test('keeps the facts of an earlier survey while the address of a host stays the same', () => {
  const nodes = [
    { ...emptyNode('n1'), name: 'a', address: ' 10.0.0.1' },
    { ...emptyNode('n2'), name: 'b', address: '10.0.0.9' },
  ];
  const surveyed = ['a', 'b', 'c'].map((host, i) => ({ host, address: `10.0.0.${i + 1}`, facts }));
  expect([...restoreSurveyedHosts(nodes, surveyed)]).toEqual([['a', { state: 'probed', facts }]]);
});
