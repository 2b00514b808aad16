import { describe, expect, test } from 'vitest';
import { hasReported, heartbeatsOf, nodesOf } from '../../../../shared/cluster/health/nodes-ready.ts';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { nodesReady, systemPodsReady } from './kubernetes.ts';

const { signal } = new AbortController();
const hosts = [{ name: 'row-1', hostname: 'w1' }];

describe('a node', () => {
  const answer = 'w1 True 2026-01-31T09:30:05Z \nw2   \nw1   2026-01-31T09:31:00.250000Z\n';

  test('has the heartbeats of its status and of its lease, and a lease is no node', () => {
    const at = Date.UTC(2026, 0, 31, 9, 30) / 1000;
    expect([...heartbeatsOf(answer)]).toEqual([['w1', [at + 5, at + 60.25]]]);
    expect(nodesOf(answer)).toEqual([
      { name: 'w1', ready: true },
      { name: 'w2', ready: false },
    ]);
  });

  test.each([
    ['only before its kubelet started', [900, 990], false],
    ['by its lease alone', [900, 1003], true],
    ['in the future of a clock that was set back', [5000, 5010], false],
    ['never', [], false],
  ])('that has reported %s: %j is %s', (_, heartbeats, expected) => {
    expect(hasReported({ started: 1000, now: 1020, heartbeats })).toBe(expected);
  });

  test('whose clock was set back after the start counts with its next heartbeat, unless the kubelet is another by then', () => {
    const before = { started: 30_000, now: 1020, heartbeats: [900, 1015] };
    const renewed = { ...before, now: 1030, heartbeats: [900, 1025] };
    expect(hasReported(before, before)).toBe(false);
    expect(hasReported(renewed, before)).toBe(true);
    expect(hasReported({ ...renewed, started: 1028 }, before)).toBe(false);
  });

  test('is not Ready while its kubelet is stopped, whatever the API shows', async () => {
    const node = new MemoryNode();
    node.run = ([program]) => ({ status: 0, output: program === 'date' ? '1769851870\n' : answer });
    const look = nodesReady(node, { name: 'nodes-ready', nodes: hosts }, new Map([['row-1', node]]));
    expect(await look(signal)).toEqual(['not-running: kubelet@w1']);
  });
});

describe('a pod that the API shows as Ready', () => {
  const [a, b] = ['a'.repeat(64), 'b'.repeat(64)];
  const failed = { status: 1 };
  const listing = (...lines: readonly string[]) => ({ status: 0, output: lines.map((line) => `${line}\n`).join('') });

  test.each([
    ['counts if all its containers run, however old they are', listing(`/run/x/${a}`, `/run/x/${b}`), failed, []],
    ['does not count if one of them has ended', listing(`/run/x/${a}`), failed, ['stale-status: dns']],
    ['counts if containerd keeps its state elsewhere', failed, listing(a, b), []],
    ['does not count if its host does not tell what runs', failed, failed, ['stale-status: dns']],
  ])('%s', async (_, find, ctr, expected) => {
    const [master, worker] = [new MemoryNode(), new MemoryNode()];
    master.run = () =>
      listing(`dns Running True w1 containerd://${a} containerd://${b}`, `job Succeeded False w1 containerd://${'c'.repeat(64)}`);
    worker.run = ([program]) => (program === 'find' ? find : ctr);
    const healthCheck = { name: 'system-pods-ready', namespaces: ['kube-system'], hosts } as const;
    expect(await systemPodsReady(master, healthCheck, new Map([['row-1', worker]]))(signal)).toEqual(expected);
  });
});
