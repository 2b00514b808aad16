import { expect, test } from 'vitest';
import { buildTestSite } from '../../test/fixtures/findings.ts';
import { podResolvConf } from '../templates/resolver.ts';
import { listAutoFixes } from './fixes.ts';

const resolver = (...servers: string[]) => ({ resolver: { path: '/etc/resolv.conf' as const, servers } });

test('pods on a host without nameservers get a resolv.conf with a nameserver', () => {
  const { spec, nodes, first } = buildTestSite({ facts: { m1: resolver(), m2: resolver('10.0.0.2') } });
  expect(listAutoFixes(spec, nodes)).toEqual([
    { what: 'resolver', host: 'm1', found: '/etc/resolv.conf', to: '/etc/barque/resolv.conf' },
  ]);
  expect(podResolvConf(first)).toEqual({ path: '/etc/barque/resolv.conf', content: 'nameserver 10.0.0.11\n' });
});

test('a loopback nameserver is left out, because pods cannot reach it', () => {
  const facts = {
    path: '/etc/resolv.conf',
    servers: ['10.0.0.2', '10.0.0.3'],
    loopback: true,
    search: ['corp.example'],
  } as const;
  const { first } = buildTestSite({
    facts: { m1: { resolver: { ...facts, servers: [...facts.servers], search: [...facts.search] } } },
  });
  expect(podResolvConf(first)).toEqual({
    path: '/etc/barque/resolv.conf',
    content: 'search corp.example\nnameserver 10.0.0.2\nnameserver 10.0.0.3\n',
  });
});

test('a host with usable nameservers keeps its resolv.conf', () => {
  const path = '/run/systemd/resolve/resolv.conf';
  const { first } = buildTestSite({ facts: { m1: { resolver: { path, servers: ['10.0.0.2'] } } } });
  expect(podResolvConf(first)).toEqual({ path });
});
