import { describe, expect, test } from 'vitest';
import { runCheckSummary, runCheckParams, buildTestSite } from '../../test/fixtures/findings.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { hostnames } from './hostnames.ts';

describe('host names', () => {
  test('the second of two hosts with the same name is reported, ignoring case', () => {
    const change = { facts: { m1: { hostname: 'debian' }, w1: { hostname: 'Debian' } } };
    expect(runCheckSummary(hostnames, change)).toEqual(['blocker w1 check.hostname-duplicate']);
    expect(runCheckParams(hostnames, change)).toEqual([{ hostname: 'debian', nodes: ['m1', 'w1'] }]);
  });

  test("the host name in the spec takes precedence over the host's current name", () => {
    const both = { m1: { hostname: 'debian' }, m2: { hostname: 'debian' } };
    expect(runCheckSummary(hostnames, { facts: both, nodes: { m2: { hostname: 'second' } } })).toEqual([]);
    expect(runCheckSummary(hostnames, { nodes: { m2: { hostname: 'm1' } } })).toEqual(['blocker m2 check.hostname-duplicate']);
  });

  test.each(['', 'localhost', 'my_host', 'a'.repeat(64), '-x'])('%j is not a valid node name', (hostname) => {
    expect(runCheckSummary(hostnames, { facts: { m1: { hostname } } })).toEqual(['blocker m1 check.hostname-invalid']);
  });

  test.each([
    ['kubernetes', 'Kubernetes'],
    ['kubernetes.default.svc.cluster.local', 'Kubernetes'],
    ['cluster.local', 'Kubernetes'],
    ['localhost.localdomain', 'localhost'],
    ['ip6-loopback', 'localhost'],
    ['10.0.0.12', 'an address'],
    ['999', 'an address'],
    ['registry.k8s.io', 'an image registry'],
    ['m2', 'nodes.m2'],
    ['harbor.corp', 'registry.address'],
    ['Ntp.corp', 'time.servers'],
    ['k8s.corp', 'endpoint.name'],
    ['api.corp', 'apiServer.extraSans'],
    ['etcd.corp', 'etcd.extraSans'],
  ])('a host may not have the name %s', (hostname, by) => {
    const { endpoint, etcd } = buildTestSite().spec;
    if (endpoint.kind !== 'keepalived') expect.unreachable();
    const spec: Partial<ClusterSpec> = {
      endpoint: { ...endpoint, name: 'k8s.corp' },
      etcd: { ...etcd, extraSans: ['etcd.corp'] },
      apiServer: { extraSans: ['api.corp'] },
      time: { source: 'servers', servers: ['10.0.0.1', 'ntp.corp'] },
      registry: { kind: 'external', address: 'harbor.corp', port: 443, project: 'k8s', plainHttp: false },
    };
    const facts = { w1: { hostname }, m2: { hostname: 'other' } };
    expect(runCheckSummary(hostnames, { spec, facts })).toEqual(['blocker w1 check.hostname-taken']);
    expect(runCheckParams(hostnames, { spec, facts })).toEqual([{ hostname: hostname.toLowerCase(), by }]);
  });

  test("a host name may equal the node's own name, and a master's may be among the SANs", () => {
    const { apiServer } = buildTestSite().spec;
    const spec: Partial<ClusterSpec> = {
      apiServer: { ...apiServer, extraSans: ['db7'] },
      time: { source: 'servers', servers: ['m2', 'clock'] },
    };
    expect(runCheckSummary(hostnames, { spec, facts: { m1: { hostname: 'db7' }, m2: { hostname: 'm2' } } })).toEqual([]);
    const renamed = buildTestSite({ nodes: { w1: { hostname: 'clock' } } });
    expect(hostnames.run({ ...renamed, spec: { ...renamed.spec, time: { source: 'servers', servers: ['clock'] } } })).toEqual([]);
    expect(runCheckSummary(hostnames, { spec, facts: { m1: { hostname: 'clock' } } })).toEqual([
      'blocker m1 check.hostname-taken',
    ]);
  });

  test('a joining node may not have the name of an unreachable node', () => {
    const site = buildTestSite({ facts: { w1: { hostname: 'db7' } } });
    const [m3] = site.nodes.filter(({ name }) => name === 'm3');
    const unreachable = [{ ...(m3 ?? expect.unreachable()), hostname: 'db7' }];
    const nodes = site.nodes.filter(({ name }) => name !== 'm3');
    expect(hostnames.run({ ...site, nodes, unreachable }).map(({ problem }) => problem.params)).toEqual([
      { hostname: 'db7', by: 'nodes.m3' },
    ]);
  });

  test('two hosts without a name are reported as nameless, not as duplicates', () => {
    expect(runCheckSummary(hostnames, { facts: { m1: { hostname: '' }, m2: { hostname: '' } } })).toEqual([
      'blocker m1 check.hostname-invalid',
      'blocker m2 check.hostname-invalid',
    ]);
  });
});
