import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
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
const labelSelector = (component: string) =>
  `labels."io.kubernetes.pod.namespace"==kube-system,labels."io.kubernetes.pod.name"==${component}-m1,labels."io.kubernetes.container.name"==${component}`;
/** An unrelated container, older than all others. */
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
/** The running containers, by component. A stopped one is replaced immediately. */
let pods: Map<string, { id: string; started: string }>;
let signalled: string[];
let signals: string[];
/** Whether containers ignore SIGTERM. */
let ignoresSigterm: boolean;
beforeEach(() => {
  signals = [];
  ignoresSigterm = false;
  node = new MemoryNode();
  for (const path of Object.values(files)) node.put(path, 'new');
  pods = new Map([
    ['kube-apiserver', { id: id('a'), started: before }],
    ['kube-scheduler', { id: id('b'), started: after }],
  ]);
  signalled = [];
  node.run = (argv) => {
    if (argv.includes('kill')) {
      const container = argv.at(-1) ?? '';
      signalled.push(container);
      signals.push(argv.at(-2) ?? '');
      if (ignoresSigterm && signals.at(-1) === 'SIGTERM') return { status: 0 };
      for (const pod of pods.values()) if (pod.id === container) Object.assign(pod, { id: id('c'), started: after });
      return { status: 0 };
    }
    if (argv[0] === 'find') {
      const lines = [...pods.values()].map((pod) => `${pod.started} /run/containers/${pod.id}\n`);
      return { status: 0, output: `${foreign}\n${lines.join('')}` };
    }
    const [, pod] = [...pods].find(([name]) => argv.at(-1) === labelSelector(name)) ?? [];
    return { status: 0, output: `${id('f')}\n${pod?.id ?? ''}\n` };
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
const observeDifferences = async () => (await observeAll([resource], context)).flatMap((resourceDiff) => resourceDiff.detail);

describe('static pods', () => {
  test('that started before their files changed are restarted once; the others are not', async () => {
    expect((await observeDifferences()).map((difference) => difference.aspect)).toEqual(['kube-apiserver']);
    expect(await reconcile([resource], context)).toBe('changed');
    expect(signalled).toEqual([id('a')]);
    expect(await observeDifferences()).toEqual([]);
    expect(await reconcile([resource], context)).toBe('satisfied');
    expect(signalled).toHaveLength(1);
  });

  test('that ran before the step wrote their file are restarted, even if the times do not show it', async () => {
    const file = { kind: 'file', path: files['kube-scheduler'], mode: 0o600, content: 'newer' } as const;
    pods.set('kube-apiserver', { id: id('a'), started: after });
    pods.set('kube-scheduler', { id: id('b'), started: '9999999999.0' });
    const { run } = node;
    node.run = (argv) => {
      const result = run(argv);
      if (argv.includes('kill')) pods.set('kube-scheduler', { id: id('d'), started: '9999999999.5' });
      return result;
    };
    await reconcile([file, resource], context);
    expect(signalled).toEqual([id('b')]);
  });

  test('that do not exit within the grace period are killed', async () => {
    ignoresSigterm = true;
    expect(await reconcile([{ ...resource, graceSeconds: 0 }], context)).toBe('changed');
    expect(signalled).toEqual([id('a'), id('a')]);
    expect(signals).toEqual(['SIGTERM', 'SIGKILL']);
  });

  test('that started after their files changed are left alone', async () => {
    pods.set('kube-apiserver', { id: id('a'), started: after });
    expect(await reconcile([resource], context)).toBe('satisfied');
    expect(signalled).toEqual([]);
  });

  test.each([
    ['is requeued once its old sandbox has stopped', false, 10, 1],
    ['is left to the kubelet while a sandbox runs', true, 10, 0],
    ['is left to the kubelet if the manifest was only moved back', false, 0, 0],
  ])('a pod with a new manifest %s', async (_, hasSandbox, replaceTimeoutSeconds, expected) => {
    const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
    node.put(manifest, 'new');
    pods.delete('kube-scheduler');
    if (hasSandbox) pods.set('sandbox', { id: id('d'), started: after });
    // every poll takes a second on this clock; the kubelet's back-off ends at the fourth
    let polls = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => polls * 1000);
    onTestFinished(() => clock.mockRestore());
    const requeued: unknown[] = [];
    const answer = node.run;
    node.run = (argv) => {
      if (argv[0] === 'sh') requeued.push(argv.at(-1));
      if (argv[0] === 'find' && ++polls === 4) pods.set('kube-scheduler', { id: id('b'), started: after });
      return argv.at(-1)?.endsWith('==sandbox') ? { status: 0, output: `${id('d')}\n` } : answer(argv);
    };
    await reconcile(
      [{ ...resource, replaceTimeoutSeconds, pods: [{ component: 'kube-scheduler', watch: [manifest] }] }],
      context,
    );
    expect(requeued).toEqual(Array(expected).fill(manifest));
  });

  test.each([
    ['at once', 1, 2],
    ['late', 3, 4],
    ['late, and until the last observation', 3, 7],
  ])('a container that a requeue has doomed is not taken for the new one if it runs %s', async (_, from, until) => {
    const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
    node.put(manifest, 'new');
    pods.delete('kube-scheduler');
    // every poll takes a second; `from` and `until` count the polls since the requeue
    let [polls, requeuedAt] = [0, NaN];
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => polls * 1000);
    onTestFinished(() => clock.mockRestore());
    const answer = node.run;
    node.run = (argv) => {
      if (argv[0] === 'sh' && Number.isNaN(requeuedAt)) requeuedAt = polls;
      const sinceRequeue = argv[0] === 'find' ? ++polls - requeuedAt : NaN;
      if (sinceRequeue === from) pods.set('kube-scheduler', { id: id('1'), started: after });
      if (sinceRequeue === until) pods.delete('kube-scheduler');
      if (sinceRequeue === until + 2) pods.set('kube-scheduler', { id: id('4'), started: after });
      return argv.at(-1)?.endsWith('==sandbox') ? { status: 0, output: `${id('d')}\n` } : answer(argv);
    };
    await reconcile(
      [{ ...resource, replaceTimeoutSeconds: 10, pods: [{ component: 'kube-scheduler', watch: [manifest] }] }],
      context,
    );
    expect(pods.get('kube-scheduler')?.id).toBe(id('4'));
  });

  test('that are not running are out of date; an exited container does not count', async () => {
    pods.delete('kube-scheduler');
    expect((await observeDifferences()).map(({ aspect, found }) => `${aspect}: ${found}`)).toEqual([
      'kube-apiserver: runs with older files',
      'kube-scheduler: not seen running',
    ]);
  });

  test('are not up to date while one of their files is missing', async () => {
    node.files.delete(files['kube-scheduler']);
    expect((await observeDifferences()).map((difference) => difference.aspect)).toContain('kube-scheduler');
  });

  test('are out of date if one of their files is about to change', async () => {
    pods.set('kube-apiserver', { id: id('a'), started: after });
    const file = { kind: 'file', path: files['kube-apiserver'], mode: 0o644, content: 'newer' } as const;
    const [, pod] = await observeAll([file, resource], context);
    expect(pod?.state).toBe('unsatisfied');
  });

  describe('with desired command-line flags', () => {
    const flagged: StaticPodsResource = {
      ...resource,
      pods: [{ component: 'kube-scheduler', watch: [files['kube-scheduler']], flags: ['--v=4'] }],
    };
    const runningWith = (...args: string[]) => {
      const { run } = node;
      const line = `/run/containers/${id('b')}/config.json:"args":${JSON.stringify(['kube-scheduler', ...args])},"env":[\n`;
      node.run = (argv) => (argv.includes('grep') ? { status: 0, output: line } : run(argv));
    };
    const observeFlagDifferences = async () => (await observeAll([flagged], context)).flatMap(({ detail }) => detail);

    test("report how those differ from the running container's flags", async () => {
      runningWith('--bind-address=127.0.0.1', '--v=2');
      expect(await observeFlagDifferences()).toEqual([{ aspect: 'kube-scheduler', found: '--v=2', wanted: '--v=4' }]);
      runningWith('--v=4');
      expect(await observeFlagDifferences()).toEqual([]);
    });

    test("report no flag difference if the container's flags cannot be read", async () => {
      expect(await observeFlagDifferences()).toEqual([]);
    });
  });

  test('are left to the kubelet for `replaceTimeoutSeconds` if their manifest has changed; the others are signalled at once', async () => {
    const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
    node.put(manifest, 'new');
    pods.set('kube-scheduler', { id: id('b'), started: before });
    const { run } = node;
    node.run = (argv) => {
      if (argv[0] === 'find' && signalled.length > 0) pods.set('kube-scheduler', { id: id('d'), started: after });
      return run(argv);
    };
    const watching = [resource.pods[0] ?? expect.fail(), { component: 'kube-scheduler', watch: [manifest] }];
    expect(await reconcile([{ ...resource, pods: watching, replaceTimeoutSeconds: 3600 }], context)).toBe('changed');
    expect(signalled).toEqual([id('a')]);
  });

  test("are not signalled if the host's output is malformed", async () => {
    node.run = (argv) => {
      if (argv.includes('kill')) signalled.push('one');
      const lines = [`$(reboot)`, `${before} /run/$(reboot)`, `now /run/${id('a')}`, `${before} /run/${id('a')}/..`];
      return { status: 0, output: [...lines, id('a'), ''].join('\n') };
    };
    const expired = { ...resource, timeoutSeconds: -1 };
    const error: unknown = await reconcile([expired], context).catch((caught: unknown) => caught);
    expect(error instanceof ProblemError && error.problems[0].code).toBe('resource.not-in-place');
    expect(signalled).toEqual([]);
  });
});
