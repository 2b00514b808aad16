import { beforeEach, expect, test } from 'vitest';
import type { LabelsResource } from '../../../shared/plan/resources/labels.ts';
import { reconcile } from './reconcile.ts';
import type { ResourceContext } from './context.ts';
import { MemoryNode } from './memory-node.fixture.ts';
import { observeAll } from './observe.ts';

const resource: LabelsResource = {
  kind: 'labels',
  node: 'w1',
  labels: { tier: 'db', rack: 'r7' },
  taints: [{ key: 'only', value: 'db', effect: 'NoSchedule' }],
  unwanted: {
    labels: ['old'],
    taints: [
      { key: 'gone', value: '', effect: 'NoExecute' },
      { key: 'never-there', value: '', effect: 'NoSchedule' },
    ],
  },
};

let node: MemoryNode;
let context: ResourceContext;
let changes: string[][];
let nodeObject: { labels: Record<string, string>; taints: { key: string; value?: string; effect: string }[] };
beforeEach(() => {
  node = new MemoryNode();
  changes = [];
  nodeObject = { labels: { tier: 'web', rack: 'r7', old: '1', theirs: '1' }, taints: [{ key: 'gone', effect: 'NoExecute' }] };
  node.run = (argv) => {
    const verb = argv.findIndex((word) => word === 'label' || word === 'taint');
    if (verb < 0)
      return {
        status: 0,
        output: JSON.stringify({ metadata: { labels: nodeObject.labels }, spec: { taints: nodeObject.taints } }),
      };
    changes.push(argv.slice(verb));
    if (argv[verb] === 'label') nodeObject.labels = { tier: 'db', rack: 'r7', theirs: '1' };
    else nodeObject.taints = [{ key: 'only', value: 'db', effect: 'NoSchedule' }];
    return { status: 0 };
  };
  context = {
    node,
    resolve: () => Promise.resolve(''),
    blobs: { open: async function* () {}, size: () => 0 },
    cluster: 'c',
    emit: () => undefined,
    runHealthCheck: () => Promise.resolve(),
    signal: new AbortController().signal,
  };
});
const observeDifferences = async () => (await observeAll([resource], context)).flatMap(({ detail }) => detail);

test('sets and removes labels and taints by name, and leaves others alone', async () => {
  expect((await observeDifferences()).map(({ aspect, found, wanted }) => `${aspect}: ${found} -> ${wanted}`)).toEqual([
    'tier: web -> db',
    'old: 1 -> missing',
    'only:NoSchedule: missing -> db',
    'gone:NoExecute:  -> missing',
  ]);
  expect(await reconcile([resource], context)).toBe('changed');
  expect(changes).toEqual([
    ['label', 'node', 'w1', '--overwrite', 'tier=db', 'rack=r7', 'old-'],
    ['taint', 'node', 'w1', '--overwrite', 'only=db:NoSchedule', 'gone:NoExecute-'],
  ]);
  expect(await observeDifferences()).toEqual([]);
  expect(await reconcile([resource], context)).toBe('satisfied');
});

test.each(['', 'not JSON', '{"metadata":5}'])('reports the node as not answering if kubectl prints %j', async (output) => {
  node.run = () => ({ status: output === '' ? 1 : 0, output });
  expect(await observeDifferences()).toEqual([{ aspect: 'node', found: 'no answer', wanted: 'an answer' }]);
});
