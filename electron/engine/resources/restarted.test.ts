import { expect, test } from 'vitest';
import type { RestartedResource } from '../../../shared/plan/resources/restarted.ts';
import { reconcile } from './reconcile.ts';
import { reconciling } from './reconciling.fixture.ts';

const id = (digit: string) => digit.repeat(64);
const since = '/var/lib/barque/restored';
const resource: RestartedResource = {
  kind: 'restarted',
  containers: [{ namespace: 'kube-system', container: 'coredns' }, { namespace: 'kube-flannel' }],
  watch: since,
};

test('containers that are older than the file are ended once; younger and other containers keep running', async () => {
  const { node, context } = reconciling();
  // the files of the memory host were changed in second 1000 of the epoch
  node.put(since, 'new');
  const started = new Map([
    [id('a'), '960.5'],
    [id('b'), '970.5'],
    [id('c'), '1020.5'],
    [id('d'), '900.5'],
  ]);
  const ended: string[] = [];
  node.run = (argv) => {
    const last = argv.at(-1) ?? '';
    if (argv.includes('kill')) {
      ended.push(last);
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
  expect(ended.sort()).toEqual([id('a'), id('b')]);
  expect(await reconcile([resource], context)).toBe('satisfied');
  expect(ended).toHaveLength(2);
});

test('containers that are younger than the file must end too if the same step changes the file, as a second restore does', async () => {
  const { node, states } = reconciling();
  node.put(since, 'first restore', 0o600);
  node.run = ([program]) => ({ status: 0, output: program === 'find' ? `1020.5 /run/containers/${id('a')}\n` : `${id('a')}\n` });
  const file = (content: string) => ({ kind: 'file', path: since, mode: 0o600, content }) as const;
  expect(await states([file('first restore'), resource])).toEqual(['satisfied', 'satisfied']);
  expect(await states([file('second restore'), resource])).toEqual(['unsatisfied', 'unsatisfied']);
});
