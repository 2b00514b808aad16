import { expect, test } from 'vitest';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { podsStopped } from './pods-stopped.ts';

const id = 'a'.repeat(64);

test.each([
  ['is left to the kubelet by default', {}, []],
  ['is left alone during its grace period', { graceSeconds: 3600 }, []],
  ['is killed after its grace period', { graceSeconds: 0 }, [`SIGKILL ${id}`]],
])('a static pod that still runs %s', async (_, grace, expected) => {
  const node = new MemoryNode();
  const kills: string[] = [];
  node.run = (argv) => {
    if (argv.includes('kill')) kills.push(argv.slice(-2).join(' '));
    return { status: 0, output: argv[0] === 'find' ? `1000.5 /run/tasks/${id}\n` : `${id}\n` };
  };
  const probe = podsStopped(node, { name: 'static-pods-stopped', node: 'm1', components: ['kube-apiserver'], ...grace });
  expect(await probe(new AbortController().signal)).toEqual(['still-runs: kube-apiserver']);
  expect(kills).toEqual(expected);
});
