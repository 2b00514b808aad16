import { expect, test } from 'vitest';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { dnsSettled, dnsSpread, systemPodsReady } from './kubernetes.ts';

const { signal } = new AbortController();

/** Probes namespaces with these pods twice, and returns the targets of `kubectl wait` in between. */
async function waitTargets(pods: Readonly<Record<string, string>>, unreachable: readonly string[] = []): Promise<string[]> {
  const node = new MemoryNode();
  const waits: string[] = [];
  node.run = (argv) => {
    if (argv.includes('wait')) waits.push(argv.slice(argv.indexOf('pod')).join(' '));
    return { status: 0, output: pods[argv[argv.indexOf('-n') + 1] ?? ''] ?? '' };
  };
  const probe = systemPodsReady(
    node,
    { name: 'system-pods-ready', namespaces: Object.keys(pods), unreachableNodes: unreachable },
    new Map(),
  );
  await probe(signal);
  expect(waits).toEqual([]);
  await probe(signal);
  return waits;
}

test('between two polls, kubectl waits only for the first pod that is not Ready', async () => {
  const pods = { a: 'dns Running True m1\n', b: 'one Pending False m1\ntwo Pending False m2\n', c: 'three Pending False m1\n' };
  expect(await waitTargets(pods)).toEqual(['pod one -n b']);
});

test('a pod on a node that is unreachable is not waited for', async () => {
  expect(await waitTargets({ a: 'one Running False w1\ntwo Running False m1\n' }, ['w1'])).toEqual(['pod two -n a']);
});

test('`kubectl wait` is skipped in a namespace without pods', async () => {
  expect(await waitTargets({ a: '' })).toEqual([]);
});

test.each([
  ['a w1 \nb w1 \n', ['b']],
  ['a w1 \nb m1 \n', []],
  ['a w1 \n', []],
  ['a w1 \nb w1 2026-01-31T09:30:00Z\nc  \n', []],
  ['a w1 \n--all w1 \n', []],
])('given the DNS pods %j, deletes %j to spread them over nodes', async (output, expected) => {
  const node = new MemoryNode();
  const deleted: string[] = [];
  node.run = (argv) => {
    if (argv.includes('delete')) deleted.push(argv[argv.indexOf('pod') + 1] ?? '');
    return { status: 0, output };
  };
  expect(await dnsSpread(node)(signal)).toEqual([]);
  expect(deleted).toEqual(expected);
});

test('dnsSettled waits for the terminating DNS pod and for its replacement', async () => {
  const node = new MemoryNode();
  node.run = (argv) => ({
    status: 0,
    output: argv.includes('k8s-app=kube-dns')
      ? 'a w1 \nb w1 2026-01-31T09:30:00Z\nc m1 \n'
      : 'a Running True w1\nb Running True w1\nc Running False m1\nother Pending False m1\n',
  });
  expect(await dnsSettled(node)(signal)).toEqual(['b', 'c']);
});
