import { describe, expect, test } from 'vitest';
import { runCheckSummary, runCheckParams } from '../../test/fixtures/findings.ts';
import { clusterUid } from '../../test/fixtures/site.ts';
import { ports } from './ports.ts';

const listens = (port: number, protocol: 'tcp' | 'udp' = 'tcp', address = '127.0.0.1') => ({
  listeners: [{ protocol, address, port }],
});

describe('ports', () => {
  test('a port in use is reported with the component that needs it', () => {
    expect(runCheckSummary(ports, { facts: { w1: listens(10250) } })).toEqual(['blocker w1 check.port-taken']);
    expect(runCheckParams(ports, { facts: { w1: listens(10250) } })).toEqual([
      { port: 10250, protocol: 'tcp', component: 'kubelet' },
    ]);
  });

  test("a master's ports may be in use on a worker", () => {
    expect(runCheckSummary(ports, { facts: { m1: listens(2379), w1: listens(2379) } })).toEqual(['blocker m1 check.port-taken']);
  });

  test('TCP and UDP are distinguished', () => {
    expect(runCheckSummary(ports, { facts: { w1: listens(8472, 'tcp') } })).toEqual([]);
    expect(runCheckSummary(ports, { facts: { w1: listens(8472, 'udp', '0.0.0.0') } })).toEqual(['blocker w1 check.port-taken']);
  });

  test("the checked API port is the endpoint's port", () => {
    const endpoint = { kind: 'keepalived', address: '10.0.0.5', port: 8443, virtualRouterId: 51, balancer: 'none' } as const;
    expect(runCheckSummary(ports, { spec: { endpoint }, facts: { m1: listens(6443), m2: listens(8443) } })).toEqual([
      'blocker m2 check.port-taken',
    ]);
  });

  test('components of this cluster may listen on its nodes', () => {
    expect(runCheckSummary(ports, { facts: { m1: { cluster: clusterUid, ...listens(6443) } } })).toEqual([]);
    expect(runCheckSummary(ports, { facts: { m1: { cluster: 'other', ...listens(6443) } } })).toEqual([
      'blocker m1 check.port-taken',
    ]);
  });
});
