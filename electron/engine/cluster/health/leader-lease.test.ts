import { expect, test } from 'vitest';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { releaseStaleLease } from './leader-lease.ts';

const renewed = 1_800_000_000;

/** Runs the check on m1, and returns the patches that it has sent. */
async function patchesFor(holderIdentity: string, starts: readonly number[], leaseStatus = 0) {
  const node = new MemoryNode();
  const patches: unknown[] = [];
  const ids = starts.map((_, index) => String(index).repeat(64));
  const spec = { holderIdentity, renewTime: new Date(renewed * 1000).toISOString().replace('Z', '000Z') };
  node.run = (argv) => {
    if (argv.includes('get'))
      return { status: leaseStatus, output: leaseStatus ? '' : JSON.stringify({ metadata: { resourceVersion: '7' }, spec }) };
    if (argv.includes('patch')) patches.push(JSON.parse(argv.at(-1)?.replace('--patch=', '') ?? ''));
    const lines = argv[0] === 'find' ? starts.map((at, index) => `${at} /run/tasks/${ids[index] ?? ''}`) : ids;
    return { status: 0, output: lines.join('\n') };
  };
  const check = { name: 'stale-lease-released', node: 'm1', server: 'https://10.0.0.11:6443' } as const;
  expect(await releaseStaleLease(node, check)(new AbortController().signal)).toEqual([]);
  return patches;
}

test('releases a lease that was last renewed before the running controller manager started, unless it changes meanwhile', async () => {
  expect(await patchesFor('m1_0a1b', [renewed + 1])).toEqual([
    { metadata: { resourceVersion: '7' }, spec: { holderIdentity: '' } },
  ]);
});

test.each([
  ['the running container has renewed it', 'm1_0a1b', [renewed - 1], 0],
  ['an older container still runs', 'm1_0a1b', [renewed + 1, renewed - 60], 0],
  ['another master holds it', 'm10_0a1b', [renewed + 1], 0],
  ['no container is seen, as with another runtime', 'm1_0a1b', [], 0],
  ['the API server does not answer', 'm1_0a1b', [renewed + 1], 1],
])('leaves the lease alone if %s', async (_, holder, starts, status) => {
  expect(await patchesFor(holder, starts, status)).toEqual([]);
});
