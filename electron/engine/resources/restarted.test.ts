import { expect, test } from 'vitest';
import type { RestartedResource } from '../../../shared/plan/resources/restarted.ts';
import { reconcile } from './reconcile.ts';
import { createReconcileFixture } from './reconciling.fixture.ts';

const id = (digit: string) => digit.repeat(64);
const watchedFile = '/var/lib/barque/restored';
const resource: RestartedResource = {
  kind: 'restarted',
  containers: [{ namespace: 'kube-system', container: 'coredns' }, { namespace: 'kube-flannel' }],
  watch: watchedFile,
};

test('stops containers that started before the watched file changed, once, and leaves all others running', async () => {
  const { node, context } = createReconcileFixture();
  // the files of the memory host were changed in second 1000 of the epoch
  node.put(watchedFile, 'new');
  const started = new Map([
    [id('a'), '960.5'],
    [id('b'), '970.5'],
    [id('c'), '1020.5'],
    [id('d'), '900.5'],
  ]);
  const stopped: string[] = [];
  node.run = (argv) => {
    const last = argv.at(-1) ?? '';
    if (argv.includes('kill')) {
      stopped.push(last);
      started.delete(last);
      return { status: 0 };
    }
    if (argv[0] === 'find')
      return { status: 0, output: [...started].map(([one, at]) => `${at} /run/containers/${one}\n`).join('') };
    return {
      status: 0,
      output: last.includes('coredns') ? `${id('a')}\n` : last.includes('kube-flannel') ? `${id('b')}\n${id('c')}\n` : '',
    };
  };
  expect(await reconcile([resource], context)).toBe('changed');
  expect(stopped.sort()).toEqual([id('a'), id('b')]);
  expect(await reconcile([resource], context)).toBe('satisfied');
  expect(stopped).toHaveLength(2);
});

test('also restarts containers newer than the watched file if the step is about to change that file', async () => {
  const { node, states } = createReconcileFixture();
  node.put(watchedFile, 'first restore', 0o600);
  node.run = ([binary]) => ({ status: 0, output: binary === 'find' ? `1020.5 /run/containers/${id('a')}\n` : `${id('a')}\n` });
  const file = (content: string) => ({ kind: 'file', path: watchedFile, mode: 0o600, content }) as const;
  expect(await states([file('first restore'), resource])).toEqual(['satisfied', 'satisfied']);
  expect(await states([file('second restore'), resource])).toEqual(['unsatisfied', 'unsatisfied']);
});
