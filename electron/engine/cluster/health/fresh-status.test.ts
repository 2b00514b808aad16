import { describe, expect, test } from 'vitest';
import { hasReported, parseHeartbeats, parseNodeReadiness } from '../../../../shared/cluster/health/nodes-ready.ts';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { nodesReady, systemPodsReady } from './kubernetes.ts';

const { signal } = new AbortController();
const hosts = [{ name: 'row-1', hostname: 'w1' }];

describe('node readiness', () => {
  const answer = 'w1 True 2026-01-31T09:30:05Z \nw2   \nw1   2026-01-31T09:31:00.250000Z\n';

  test('reads heartbeats from both the Node status and its Lease, and does not count a Lease as a node', () => {
    const at = Date.UTC(2026, 0, 31, 9, 30) / 1000;
    expect([...parseHeartbeats(answer)]).toEqual([['w1', [at + 5, at + 60.25]]]);
    expect(parseNodeReadiness(answer)).toEqual([
      { name: 'w1', ready: true },
      { name: 'w2', ready: false },
    ]);
  });

  test.each([
    ['heartbeats only from before the kubelet started', [900, 990], false],
    ['a recent Lease heartbeat alone', [900, 1003], true],
    ['heartbeats in the future, after the clock was set back', [5000, 5010], false],
    ['no heartbeat', [], false],
  ])('hasReported, given %s (%j), returns %s', (_, heartbeats, expected) => {
    expect(hasReported({ started: 1000, now: 1020, heartbeats })).toBe(expected);
  });

  test('accepts the next heartbeat if the clock was set back after the kubelet started, unless the kubelet has restarted since', () => {
    const before = { started: 30_000, now: 1020, heartbeats: [900, 1015] };
    const renewed = { ...before, now: 1030, heartbeats: [900, 1025] };
    expect(hasReported(before, before)).toBe(false);
    expect(hasReported(renewed, before)).toBe(true);
    expect(hasReported({ ...renewed, started: 1028 }, before)).toBe(false);
  });

  test('fails while the kubelet is stopped, whatever the API shows', async () => {
    const node = new MemoryNode();
    node.run = ([binary]) => ({ status: 0, output: binary === 'date' ? '1769851870\n' : answer });
    const probe = nodesReady(node, { name: 'nodes-ready', nodes: hosts }, new Map([['row-1', node]]));
    expect(await probe(signal)).toEqual(['not-running: kubelet@w1']);
  });
});

describe('a pod that the API shows as Ready', () => {
  const [a, b] = ['a'.repeat(64), 'b'.repeat(64)];
  const failed = { status: 1 };
  const listing = (...lines: readonly string[]) => ({ status: 0, output: lines.map((line) => `${line}\n`).join('') });

  test.each([
    ['is Ready if all its containers run, however old they are', listing(`/run/x/${a}`, `/run/x/${b}`), failed, []],
    ['is stale if one of its containers has exited', listing(`/run/x/${a}`), failed, ['stale-status: dns']],
    ['is Ready if containerd uses a custom state directory', failed, listing(a, b), []],
    ['is stale if its host cannot list the running containers', failed, failed, ['stale-status: dns']],
  ])('%s', async (_, find, ctr, expected) => {
    const [master, worker] = [new MemoryNode(), new MemoryNode()];
    master.run = () =>
      listing(`dns Running True w1 containerd://${a} containerd://${b}`, `job Succeeded False w1 containerd://${'c'.repeat(64)}`);
    worker.run = ([binary]) => (binary === 'find' ? find : ctr);
    const healthCheck = { name: 'system-pods-ready', namespaces: ['kube-system'], hosts } as const;
    expect(await systemPodsReady(master, healthCheck, new Map([['row-1', worker]]))(signal)).toEqual(expected);
  });
});
