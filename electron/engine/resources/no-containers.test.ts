import { expect, test } from 'vitest';
import type { NoContainersResource } from '../../../shared/plan/resources/no-containers.ts';
import { reconcile } from './reconcile.ts';
import type { ResourceContext, ResourceEvent } from './context.ts';
import { MemoryNode } from './memory-node.fixture.ts';

const id = (digit: string) => digit.repeat(64);
const resource: NoContainersResource = { kind: 'no-containers', but: [{ namespace: 'kube-system' }] };

/** What containerd says of a container. */
const infoOf = (pod: string, StopSignal: string, grace: string) => {
  const note = {
    Version: 'v1',
    Metadata: { StopSignal, Config: { annotations: { 'io.kubernetes.pod.terminationGracePeriod': grace } } },
  };
  return JSON.stringify({
    Labels: { 'io.kubernetes.pod.name': pod },
    Extensions: { 'io.cri-containerd.container.metadata': { value: Buffer.from(JSON.stringify(note)).toString('base64') } },
  });
};

/** A host with a container of the system and two others: one ends by its signal, one only by force. */
function host() {
  const node = new MemoryNode();
  const infos = new Map([
    [id('a'), infoOf('db-0', 'SIGINT', '60')],
    [id('b'), infoOf('deaf-0', '', '0')],
    [id('c'), infoOf('coredns-x', '', '30')],
  ]);
  const running = new Set(infos.keys());
  const killed: string[] = [];
  const answers = { status: 0 };
  node.run = (argv) => {
    const last = argv.at(-1) ?? '';
    if (argv[0] === 'find') return { status: 0, output: [...running].map((one) => `960.5 /run/containers/${one}\n`).join('') };
    if (argv.includes('info')) return { status: 0, output: infos.get(last) ?? '' };
    if (argv.includes('kill')) {
      const signal = argv[argv.indexOf('--signal') + 1] ?? '';
      killed.push(`${signal} ${last.slice(0, 1)}`);
      if (last !== id('b') || signal === 'SIGKILL') running.delete(last);
      return { status: 0 };
    }
    return { ...answers, output: last.includes('kube-system') ? `${id('c')}\n` : [...infos.keys()].join('\n') };
  };
  const events: ResourceEvent[] = [];
  const context: ResourceContext = {
    ...{ node, resolve: () => Promise.resolve(''), blobs: { open: async function* () {}, size: () => 0 }, cluster: 'c' },
    ...{ emit: (event) => events.push(event), prove: () => Promise.resolve(), signal: new AbortController().signal },
  };
  return { context, running, killed, events, answers };
}

test('containers are ended as their pods want it, by force where they do not, and those that are spared go on', async () => {
  const { context, running, killed, events } = host();
  expect(await reconcile([resource], context)).toBe('changed');
  expect([...running]).toEqual([id('c')]);
  expect(killed).toEqual(['SIGINT a', 'SIGTERM b', 'SIGKILL b']);
  expect(events).toContainEqual({ type: 'step-waiting', what: 'still-runs: db-0\nstill-runs: deaf-0' });
  expect(await reconcile([resource], context)).toBe('satisfied');
  expect(killed).toHaveLength(3);
});

test('where containerd does not tell what runs, nothing is taken for stopped', async () => {
  const { context, answers } = host();
  answers.status = 1;
  await expect(reconcile([resource], context)).rejects.toThrow('resource.not-in-place');
});
