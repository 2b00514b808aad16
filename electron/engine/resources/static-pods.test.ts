import { beforeEach, describe, expect, test } from 'vitest';
import type { StaticPodsResource } from '../../../shared/plan/resources/static-pods.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { reconcile } from './reconcile.ts';
import type { ResourceContext } from './context.ts';
import { MemoryNode } from './memory-node.fixture.ts';
import { observeAll } from './observe.ts';

// the files of the memory host were changed in second 1000 of the epoch
const [before, after] = ['960.5000000000', '1020.2500000000'];
const id = (digit: string) => digit.repeat(64);
const files = { 'kube-apiserver': '/etc/kubernetes/pki/apiserver.crt', 'kube-scheduler': '/etc/kubernetes/scheduler.conf' };
const named = (component: string) =>
  `labels."io.kubernetes.pod.namespace"==kube-system,labels."io.kubernetes.pod.name"==${component}-m1,labels."io.kubernetes.container.name"==${component}`;
/** The container of another program, older than all others. */
const foreign = `900.0 /run/containers/${id('e')}`;
const resource: StaticPodsResource = {
  kind: 'static-pods',
  node: 'm1',
  pods: Object.entries(files).map(([component, path]) => ({ component, watch: [path] })),
  graceSeconds: 60,
  timeoutSeconds: 60,
};

let node: MemoryNode;
let context: ResourceContext;
/** The running containers, by component. When one ends, another starts. */
let pods: Map<string, { id: string; started: string }>;
let ended: string[];
let signals: string[];
/** Whether containers ignore the request to end. */
let deaf: boolean;
beforeEach(() => {
  signals = [];
  deaf = false;
  node = new MemoryNode();
  for (const path of Object.values(files)) node.put(path, 'new');
  pods = new Map([
    ['kube-apiserver', { id: id('a'), started: before }],
    ['kube-scheduler', { id: id('b'), started: after }],
  ]);
  ended = [];
  node.run = (argv) => {
    if (argv.includes('kill')) {
      const container = argv.at(-1) ?? '';
      ended.push(container);
      signals.push(argv.at(-2) ?? '');
      if (deaf && signals.at(-1) === 'SIGTERM') return { status: 0 };
      for (const pod of pods.values()) if (pod.id === container) Object.assign(pod, { id: id('c'), started: after });
      return { status: 0 };
    }
    if (argv[0] === 'find') {
      const lines = [...pods.values()].map((pod) => `${pod.started} /run/containers/${pod.id}\n`);
      return { status: 0, output: `${foreign}\n${lines.join('')}` };
    }
    const [, pod] = [...pods].find(([name]) => argv.at(-1) === named(name)) ?? [];
    return { status: 0, output: `${id('f')}\n${pod?.id ?? ''}\n` };
  };
  context = {
    node,
    resolve: () => Promise.resolve(''),
    blobs: { open: async function* () {}, size: () => 0 },
    cluster: 'c',
    emit: () => undefined,
    prove: () => Promise.resolve(),
    signal: new AbortController().signal,
  };
});
const diffed = async () => (await observeAll([resource], context)).flatMap((resourceDiff) => resourceDiff.detail);

describe('static pods', () => {
  test('that are older than their files are ended once, and no others', async () => {
    expect((await diffed()).map((difference) => difference.aspect)).toEqual(['kube-apiserver']);
    expect(await reconcile([resource], context)).toBe('changed');
    expect(ended).toEqual([id('a')]);
    expect(await diffed()).toEqual([]);
    expect(await reconcile([resource], context)).toBe('satisfied');
    expect(ended).toHaveLength(1);
  });

  test('that do not end within the time limit are killed', async () => {
    deaf = true;
    expect(await reconcile([{ ...resource, graceSeconds: 0 }], context)).toBe('changed');
    expect(ended).toEqual([id('a'), id('a')]);
    expect(signals).toEqual(['SIGTERM', 'SIGKILL']);
  });

  test('that are younger than their files are left alone', async () => {
    pods.set('kube-apiserver', { id: id('a'), started: after });
    expect(await reconcile([resource], context)).toBe('satisfied');
    expect(ended).toEqual([]);
  });

  test('that are not running are not satisfied; a container that has ended does not count', async () => {
    pods.delete('kube-scheduler');
    expect((await diffed()).map(({ aspect, found }) => `${aspect}: ${found}`)).toEqual([
      'kube-apiserver: runs with older files',
      'kube-scheduler: not seen running',
    ]);
  });

  test('are not up to date while one of their files is missing', async () => {
    node.files.delete(files['kube-scheduler']);
    expect((await diffed()).map((difference) => difference.aspect)).toContain('kube-scheduler');
  });

  test('are out of date if one of their files is about to change', async () => {
    pods.set('kube-apiserver', { id: id('a'), started: after });
    const file = { kind: 'file', path: files['kube-apiserver'], mode: 0o644, content: 'newer' } as const;
    const [, pod] = await observeAll([file, resource], context);
    expect(pod?.state).toBe('unsatisfied');
  });

  describe('with flags', () => {
    const flagged: StaticPodsResource = {
      ...resource,
      pods: [{ component: 'kube-scheduler', watch: [files['kube-scheduler']], flags: ['--v=4'] }],
    };
    const runningWith = (...args: string[]) => {
      const { run } = node;
      const line = `/run/containers/${id('b')}/config.json:"args":${JSON.stringify(['kube-scheduler', ...args])},"env":[\n`;
      node.run = (argv) => (argv.includes('grep') ? { status: 0, output: line } : run(argv));
    };
    const flagsDiffed = async () => (await observeAll([flagged], context)).flatMap(({ detail }) => detail);

    test('are compared by what runs', async () => {
      runningWith('--bind-address=127.0.0.1', '--v=2');
      expect(await flagsDiffed()).toEqual([{ aspect: 'kube-scheduler', found: '--v=2', wanted: '--v=4' }]);
      runningWith('--v=4');
      expect(await flagsDiffed()).toEqual([]);
    });

    test('are not held against a container whose flags are not known', async () => {
      expect(await flagsDiffed()).toEqual([]);
    });
  });

  test('are left to the kubelet for a while where it ends them itself', async () => {
    const { run } = node;
    let looks = 0;
    node.run = (argv) => {
      if (argv[0] === 'find' && ++looks === 2) pods.set('kube-apiserver', { id: id('c'), started: after });
      return run(argv);
    };
    expect(await reconcile([{ ...resource, kubeletSeconds: 60 }], context)).toBe('changed');
    expect(signals).toEqual([]);
  });

  test('whatever else the host prints ends no container', async () => {
    node.run = (argv) => {
      if (argv.includes('kill')) ended.push('one');
      const lines = [`$(reboot)`, `${before} /run/$(reboot)`, `now /run/${id('a')}`, `${before} /run/${id('a')}/..`];
      return { status: 0, output: [...lines, id('a'), ''].join('\n') };
    };
    const impatient = { ...resource, timeoutSeconds: -1 };
    const error: unknown = await reconcile([impatient], context).catch((caught: unknown) => caught);
    expect(error instanceof ProblemError && error.problems[0].code).toBe('resource.not-in-place');
    expect(ended).toEqual([]);
  });
});
