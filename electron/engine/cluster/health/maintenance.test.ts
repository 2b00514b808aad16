import { beforeEach, describe, expect, test } from 'vitest';
import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { apiServerServes, kubeletServes } from '../../../../shared/operations/planner/serving.ts';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { healthProbeOf } from './health-check.ts';
import { barqueLayout } from '../../../../shared/model/layout.ts';

const { signal } = new AbortController();
let node: MemoryNode;
beforeEach(() => {
  node = new MemoryNode();
});
const look = (healthCheck: HealthCheck) => healthProbeOf(healthCheck, node, new Map()).look(signal);

describe('API servers', () => {
  test('are each asked, and those that are not ready are named', async () => {
    node.run = (argv) => ({ status: argv.includes('https://10.0.0.12:6443') ? 1 : 0 });
    const servers = ['https://10.0.0.12:6443', 'https://10.0.0.13:6443'];
    expect(await look({ name: 'api-servers-ready', servers })).toEqual(['not-ready: https://10.0.0.12:6443']);
  });

  test('a load balancer that loses every third request is named once, with what kubectl said', async () => {
    let asked = 0;
    node.run = () => (++asked % 3 === 0 ? { status: 1, errors: 'i/o timeout\n' } : { status: 0 });
    const proving = healthProbeOf(
      { name: 'api-servers-ready', servers: new Array<string>(9).fill('https://lb:6443') },
      node,
      new Map(),
    );
    expect(await proving.look(signal)).toEqual(['not-ready: https://lb:6443']);
    expect(await proving.why?.([], signal)).toEqual(['i/o timeout']);
  });
});

describe('a master that is taken out of service', () => {
  const healthCheck = {
    name: 'stands-aside',
    until: '/run/barque/keepalived/aside',
    seconds: 600,
    marker: '/etc/barque/keepalived/aside',
    address: '10.0.0.5',
  } as const;
  let clock = '1000\n';
  let holds = true;
  beforeEach(() => {
    [clock, holds] = ['1000\n', true];
    node.run = ([program]) => ({
      status: 0,
      output: program === 'date' ? clock : holds ? '2: eth0    inet 10.0.0.5/24 scope global eth0\n' : '',
    });
  });

  test('is marked at once, for a limited time by its own clock, and is out of service when the address has moved', async () => {
    expect(await look(healthCheck)).toEqual(['still-held: 10.0.0.5']);
    expect(node.text(healthCheck.until)).toBe('1600\n');
    holds = false;
    clock = '1001\n';
    expect(await look(healthCheck)).toEqual([]);
    expect(node.text(healthCheck.until)).toBe('1601\n');
  });

  test('is also marked for the health check of earlier versions', async () => {
    await look(healthCheck);
    expect(node.text(healthCheck.marker)).toBe('');
  });

  test('is not marked if its clock cannot be read', async () => {
    for (clock of ['', 'x\n', '1000 2\n', '-5\n', '9'.repeat(30)]) expect(await look(healthCheck)).toEqual(['no-clock: ']);
    expect(node.files.size).toBe(0);
  });
});

describe("etcd's leadership", () => {
  const healthCheck = { name: 'follows', pki: { ca: 'ca', certificate: 'c', key: 'k' } } as const;
  // two ids that are the same when they are rounded to a double
  const [own, other] = ['10276657743932975437', '10276657743932975438'];
  const state = (member: string, leader: string) =>
    `{"Endpoint":"x","Status":{"header":{"cluster_id":14841639068965178418,"member_id":${member},"raft_term":2},"version":"3.6.5","leader":${leader}}}`;
  const etcd =
    (leader: string, moved: string[] = []) =>
    (argv: readonly string[]) => {
      if (argv.includes('move-leader')) moved.push(argv.at(-1) ?? '');
      const members = argv.includes('--cluster') ? [own, other] : [own];
      return { status: 0, output: `[${members.map((member) => state(member, leader)).join(',')}]\n` };
    };

  test('stays if this member does not have it', async () => {
    const moved: string[] = [];
    node.run = etcd(other, moved);
    expect(await look(healthCheck)).toEqual([]);
    expect(moved).toEqual([]);
  });

  test('moves to another member, by its exact id', async () => {
    const moved: string[] = [];
    node.run = etcd(own, moved);
    expect(await look(healthCheck)).toEqual([]);
    expect(moved).toEqual([BigInt(other).toString(16)]);
  });

  test('is unknown if etcd does not answer', async () => {
    node.run = () => ({ status: 1, output: 'garbage', errors: 'context deadline exceeded' });
    expect(await look(healthCheck)).toEqual(['etcd-silent: ']);
  });
});

describe('the certificate that a server shows', () => {
  test('is correct if it is accepted as the only trusted one, even if the request is then refused', async () => {
    node.run = () => ({ status: 0, output: 'ok' });
    expect(await look(apiServerServes(barqueLayout, 'https://10.0.0.11:6443'))).toEqual([]);
    for (const why of ['Unauthorized', 'the server has asked for the client to provide credentials']) {
      node.run = () => ({ status: 1, errors: `error: You must be logged in to the server (${why})\n` });
      expect(await look(kubeletServes(barqueLayout, '10.0.0.11'))).toEqual([]);
    }
  });

  test('is requested with an invalid token: without one kubectl would ask for a user name', () => {
    expect(kubeletServes(barqueLayout, '10.0.0.11').query).toContain('--token=none');
  });

  test('is wrong if the server shows another one', async () => {
    node.run = () => ({
      status: 1,
      errors: 'tls: failed to verify certificate: x509: certificate signed by unknown authority\n',
    });
    expect((await look(apiServerServes(barqueLayout, 'https://10.0.0.11:6443'))).join()).toMatch(
      /^not-served: .*apiserver.crt: .*x509/,
    );
  });
});
