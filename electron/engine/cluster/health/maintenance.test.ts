import { beforeEach, describe, expect, test } from 'vitest';
import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import {
  apiServerCertificateServed,
  kubeletCertificateServed,
} from '../../../../shared/operations/planner/served-certificates.ts';
import { vipReleaseCheck } from '../../../../shared/components/endpoint/keepalived/health-check.ts';
import { put } from '../../node/verbs.ts';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { createHealthCheckRunner } from './health-check.ts';
import { barqueLayout } from '../../../../shared/model/layout.ts';

const { signal } = new AbortController();
let node: MemoryNode;
beforeEach(() => {
  node = new MemoryNode();
});
const runProbe = (healthCheck: HealthCheck) => createHealthCheckRunner(healthCheck, node, new Map()).probe(signal);

describe('the api-servers-ready check', () => {
  test('queries each server and reports those that are not ready', async () => {
    node.run = (argv) => ({ status: argv.includes('https://10.0.0.12:6443') ? 1 : 0 });
    const servers = ['https://10.0.0.12:6443', 'https://10.0.0.13:6443'];
    expect(await runProbe({ name: 'api-servers-ready', servers })).toEqual(['not-ready: https://10.0.0.12:6443']);
  });

  test("reports a load balancer that drops every third request once, with kubectl's error", async () => {
    let requestCount = 0;
    node.run = () => (++requestCount % 3 === 0 ? { status: 1, errors: 'i/o timeout\n' } : { status: 0 });
    const runner = createHealthCheckRunner(
      { name: 'api-servers-ready', servers: new Array<string>(9).fill('https://lb:6443') },
      node,
      new Map(),
    );
    expect(await runner.probe(signal)).toEqual(['not-ready: https://lb:6443']);
    expect(await runner.diagnose?.([], signal)).toEqual(['i/o timeout']);
  });
});

describe('releasing the VIP from a master', () => {
  const healthCheck = {
    name: 'vip-released',
    deadlineFile: '/run/barque/keepalived/aside',
    seconds: 600,
    checkScript: '/etc/barque/keepalived/check-api',
    marker: '/etc/barque/keepalived/aside',
    address: '10.0.0.5',
  } as const;
  let clock = '1000\n';
  let holdsVip = true;
  beforeEach(() => {
    [clock, holdsVip] = ['1000\n', true];
    node.run = ([binary]) => ({
      status: 0,
      output: binary === 'date' ? clock : holdsVip ? '2: eth0    inet 10.0.0.5/24 scope global eth0\n' : '',
    });
  });

  test("writes a release file that expires by the host's clock, and succeeds once the VIP has moved", async () => {
    expect(await runProbe(healthCheck)).toEqual(['still-held: 10.0.0.5']);
    expect(node.text(healthCheck.deadlineFile)).toBe('1600\n');
    holdsVip = false;
    clock = '1001\n';
    expect(await runProbe(healthCheck)).toEqual([]);
    expect(node.text(healthCheck.deadlineFile)).toBe('1601\n');
  });

  test.each([
    ['[ ! -e /keepalived/aside ] || exit 1', true],
    [vipReleaseCheck, false],
  ])('writes the marker that never expires only for a check script that needs it: %#', async (script, isWritten) => {
    await node.request([put(healthCheck.checkScript, 0o755, Buffer.from(script), 'own')], signal);
    await runProbe(healthCheck);
    expect(node.files.has(healthCheck.marker)).toBe(isWritten);
  });

  test("writes no release file if the host's clock cannot be read", async () => {
    for (clock of ['', 'x\n', '1000 2\n', '-5\n', '9'.repeat(30)]) expect(await runProbe(healthCheck)).toEqual(['no-clock: ']);
    expect(node.files.size).toBe(0);
  });
});

describe("etcd's leadership", () => {
  const healthCheck = { name: 'etcd-follower', pki: { ca: 'ca', certificate: 'c', key: 'k' } } as const;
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

  test('is not moved if this member is a follower', async () => {
    const moved: string[] = [];
    node.run = etcd(other, moved);
    expect(await runProbe(healthCheck)).toEqual([]);
    expect(moved).toEqual([]);
  });

  test('moves to another member, by its exact id', async () => {
    const moved: string[] = [];
    node.run = etcd(own, moved);
    expect(await runProbe(healthCheck)).toEqual([]);
    expect(moved).toEqual([BigInt(other).toString(16)]);
  });

  test('is unknown if etcd does not answer', async () => {
    node.run = () => ({ status: 1, output: 'garbage', errors: 'context deadline exceeded' });
    expect(await runProbe(healthCheck)).toEqual(['etcd-silent: ']);
  });
});

describe('the serving certificate check', () => {
  test('passes if the TLS handshake succeeds with only that certificate trusted, even if the request is then refused', async () => {
    node.run = () => ({ status: 0, output: 'ok' });
    expect(await runProbe(apiServerCertificateServed(barqueLayout, 'https://10.0.0.11:6443'))).toEqual([]);
    for (const reason of ['Unauthorized', 'the server has asked for the client to provide credentials']) {
      node.run = () => ({ status: 1, errors: `error: You must be logged in to the server (${reason})\n` });
      expect(await runProbe(kubeletCertificateServed(barqueLayout, '10.0.0.11'))).toEqual([]);
    }
  });

  test('sends a dummy token, because kubectl would otherwise prompt for a user name', () => {
    expect(kubeletCertificateServed(barqueLayout, '10.0.0.11').query).toContain('--token=none');
  });

  test('fails if the server presents another certificate', async () => {
    node.run = () => ({
      status: 1,
      errors: 'tls: failed to verify certificate: x509: certificate signed by unknown authority\n',
    });
    expect((await runProbe(apiServerCertificateServed(barqueLayout, 'https://10.0.0.11:6443'))).join()).toMatch(
      /^not-served: .*apiserver.crt: .*x509/,
    );
  });
});
