import { expect, test } from 'vitest';
import { buildTestSite } from '../../test/fixtures/findings.ts';
import { explain } from '../problems/problem.ts';
import { podResolvConf } from '../templates/resolver.ts';
import { listAutoFixes } from './fixes.ts';
import { resolver as check } from './resolver.ts';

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

const queried = (servers: string[], silent: string[], search: string[] = []) => ({
  resolver: { ...resolver(...servers).resolver, silent, search },
});

test('hosts with the same silent nameservers share one warning, which names their search domains', () => {
  const dead = queried(['10.0.0.2'], ['10.0.0.2'], ['corp.example']);
  const findings = check.run(
    buildTestSite({ facts: { m1: dead, m2: dead, m3: queried(['10.0.0.3', '10.0.0.2'], ['10.0.0.2']) } }),
  );
  expect(findings.map(({ severity, problem }) => [severity, problem.code, problem.params])).toEqual([
    ['warning', 'check.silent-nameserver', { servers: ['10.0.0.2'], others: [], hosts: ['m1', 'm2'], search: ['corp.example'] }],
    ['warning', 'check.silent-nameserver', { servers: ['10.0.0.2'], others: ['10.0.0.3'], hosts: ['m3'], search: [] }],
  ]);
  expect(findings.map(({ problem }) => explain(problem, 'en').remedies.join().includes('search domains'))).toEqual([true, false]);
});

test.each([
  ['responds', queried(['10.0.0.2'], [])],
  ['was not queried', resolver('10.0.0.2')],
  ['is the fourth, which nothing uses', queried(['10.0.0.2', '10.0.0.3', '10.0.0.4', '10.0.0.5'], ['10.0.0.5'])],
])('there is no warning of a nameserver that %s', (_, m1) => {
  expect(check.run(buildTestSite({ facts: { m1 } }))).toEqual([]);
});
