import { expect, test } from 'vitest';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { dnsSettled, dnsSpread, systemPodsReady } from './kubernetes.ts';

const { signal } = new AbortController();

/** Looks twice at namespaces with these pods, and returns what was waited for in between. */
async function awaited(pods: Readonly<Record<string, string>>, unreachable: readonly string[] = []): Promise<string[]> {
  const node = new MemoryNode();
  const waits: string[] = [];
  node.run = (argv) => {
    if (argv.includes('wait')) waits.push(argv.slice(argv.indexOf('pod')).join(' '));
    return { status: 0, output: pods[argv[argv.indexOf('-n') + 1] ?? ''] ?? '' };
  };
  const look = systemPodsReady(node, { name: 'system-pods-ready', namespaces: Object.keys(pods), away: unreachable }, new Map());
  await look(signal);
  expect(waits).toEqual([]);
  await look(signal);
  return waits;
}

test('between two looks, one pod is waited for: the first that is not Ready', async () => {
  const pods = { a: 'dns Running True m1\n', b: 'one Pending False m1\ntwo Pending False m2\n', c: 'three Pending False m1\n' };
  expect(await awaited(pods)).toEqual(['pod one -n b']);
});

test('a pod on a node that is unreachable is not waited for', async () => {
  expect(await awaited({ a: 'one Running False w1\ntwo Running False m1\n' }, ['w1'])).toEqual(['pod two -n a']);
});

test('nothing is waited for in a namespace without pods', async () => {
  expect(await awaited({ a: '' })).toEqual([]);
});

test.each([
  ['a w1 \nb w1 \n', ['b']],
  ['a w1 \nb m1 \n', []],
  ['a w1 \n', []],
  ['a w1 \nb w1 2026-01-31T09:30:00Z\nc  \n', []],
  ['a w1 \n--all w1 \n', []],
])('of the DNS pods %j, those deleted so that they spread are %j', async (output, expected) => {
  const node = new MemoryNode();
  const deleted: string[] = [];
  node.run = (argv) => {
    if (argv.includes('delete')) deleted.push(argv[argv.indexOf('pod') + 1] ?? '');
    return { status: 0, output };
  };
  expect(await dnsSpread(node)(signal)).toEqual([]);
  expect(deleted).toEqual(expected);
});

test('a deployment waits for the DNS pod that ends and for the one that replaces it', async () => {
  const node = new MemoryNode();
  node.run = (argv) => ({
    status: 0,
    output: argv.includes('k8s-app=kube-dns')
      ? 'a w1 \nb w1 2026-01-31T09:30:00Z\nc m1 \n'
      : 'a Running True w1\nb Running True w1\nc Running False m1\nother Pending False m1\n',
  });
  expect(await dnsSettled(node)(signal)).toEqual(['b', 'c']);
});
