import { beforeEach, describe, expect, it, vi } from 'vitest';
import { secret } from '../../../shared/model/content.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import type { CommandResource } from '../../../shared/plan/resources/command.ts';
import { reconcile } from './reconcile.ts';
import { type ReconcileFixture, createReconcileFixture, firstProblemOf } from './reconciling.fixture.ts';

let node: ReconcileFixture['node'];
let context: ReconcileFixture['context'];
let events: ReconcileFixture['events'];
let states: ReconcileFixture['states'];
beforeEach(() => {
  ({ node, context, events, states } = createReconcileFixture());
});

describe('a command', () => {
  const command: CommandResource = {
    kind: 'command',
    unit: 'kubeadm',
    argv: ['kubeadm', 'join'],
    resumeWith: [{ when: ['is-ready'], argv: ['kubeadm', 'join', '--rest'] }, { argv: ['kubeadm', 'join', '--again'] }],
    done: ['kubectl', 'get'],
    donePrints: 'node/m1',
    inputs: [{ kind: 'file', path: '/etc/barque/join.conf', mode: 0o600, content: [secret('join')] }],
    timeoutSeconds: 60,
    undo: 'irreversible',
  };
  let joined: boolean;
  let ready: boolean;
  beforeEach(() => {
    joined = false;
    ready = false;
    node.run = (argv) =>
      argv[0] === 'is-ready' ? { status: ready ? 0 : 1, output: '' } : { status: 0, output: joined ? 'x\nnode/m1\n' : '' };
  });
  const succeeding = { output: 'one\ntwo\u001b[31m!\n', status: 0, effect: () => (joined = true) };

  it('runs to completion, streams its output, and has its input files only while it runs', async () => {
    let input: string | undefined;
    node.script = () => {
      input = node.text('/etc/barque/join.conf');
      return succeeding;
    };
    expect(await reconcile([command], context)).toBe('changed');
    expect(input).toBe('value of join');
    expect(node.files.has('/etc/barque/join.conf')).toBe(false);
    expect(events.flatMap((e) => (e.type === 'step-output' ? [e.line] : []))).toEqual(['one', 'two!']);
    expect(node.commands.get('kubeadm')?.argv).toEqual(command.argv);
    expect(await reconcile([command], context)).toBe('satisfied');
  });

  it('runs its `done` check once before and once afterwards', async () => {
    const runSpy = vi.spyOn(node, 'run');
    node.script = () => succeeding;
    await reconcile([command], context);
    expect(runSpy.mock.calls.map(([argv]) => argv)).toEqual([command.done, command.done]);
  });

  it('runs again if it depends on an earlier resource whose change has undone its work', async () => {
    joined = true;
    const file = { kind: 'file', path: '/etc/key', mode: 0o600, content: 'new' } as const;
    const { run } = node;
    node.run = (argv) => (node.files.has(file.path) && !node.commands.has('kubeadm') ? { status: 1 } : run(argv));
    node.script = () => succeeding;
    await reconcile([file, { ...command, dependsOnEarlier: true }], context);
    expect(node.commands.get('kubeadm')?.argv).toEqual(command.argv);
  });

  it('has its `done` check repeated after a preceding health check, which may have taken long', async () => {
    const runHealthCheck = () => Promise.resolve(void (joined = true));
    const healthCheck = { kind: 'health-check', check: { name: 'nodes-ready', nodes: [] }, timeoutSeconds: 1 } as const;
    expect(await reconcile([healthCheck, command], { ...context, runHealthCheck })).toBe('satisfied');
    expect(node.commands.size).toBe(0);
  });

  it('returns at its timeout even if the host keeps sending output', async () => {
    let calls = 0;
    node.script = () => ({
      ...succeeding,
      get output() {
        return 'y\n'.repeat(++calls);
      },
    });
    expect(await reconcile([{ ...command, timeoutSeconds: 0.05 }], context)).toBe('changed');
  });

  it('is not run again after it succeeded, even if its result never becomes visible', async () => {
    node.commands.set('kubeadm', {
      argv: ['earlier'],
      state: 'finished',
      script: { output: '', status: 0 },
      cluster: 'cluster-1',
    });
    vi.useFakeTimers({ toFake: ['performance'] });
    const before = node.run;
    node.run = (argv) => {
      vi.advanceTimersByTime(31_000);
      return before(argv);
    };
    try {
      expect(await firstProblemOf(reconcile([command], context))).toMatchObject({ code: 'command.not-shown' });
    } finally {
      vi.useRealTimers();
    }
    expect(node.trips.flat()).not.toContain('start');
  });

  describe('with a precondition', () => {
    const guarded: CommandResource = { ...command, guard: { absent: '/var/completed', printsNothing: ['etcdctl', 'get'] } };
    const setGuardResult = (guard: { status: number; output: string }) => {
      node.run = (argv) => (argv[0] === 'etcdctl' ? guard : { status: 0, output: joined ? 'node/m1\n' : '' });
    };
    beforeEach(() => {
      node.script = () => succeeding;
    });

    it('is started if the precondition holds', async () => {
      setGuardResult({ status: 0, output: '' });
      expect(await reconcile([guarded], context)).toBe('changed');
    });

    it.each([
      ['etcd holds a cluster', { status: 0, output: '/registry/a\n' }],
      ['etcd cannot be queried', { status: 1, output: '' }],
    ])('is not started, and its inputs are deleted, if %s', async (_, guard) => {
      setGuardResult(guard);
      expect(await firstProblemOf(reconcile([guarded], context))).toMatchObject({ code: 'command.guarded' });
      expect(node.commands.has('kubeadm')).toBe(false);
      expect(node.files.has('/etc/barque/join.conf')).toBe(false);
    });

    it('is rerun over data that its interrupted attempt may have written, but never on a fully deployed cluster', async () => {
      setGuardResult({ status: 0, output: '/registry/a\n' });
      const interrupted = { argv: ['earlier'], state: 'lost', script: succeeding, cluster: 'cluster-1' } as const;
      node.commands.set('kubeadm', { ...interrupted });
      node.files.set('/var/completed', { type: 'file', mode: 0o600, content: Buffer.from('') });
      expect(await firstProblemOf(reconcile([guarded], context))).toMatchObject({ code: 'command.guarded' });
      node.files.delete('/var/completed');
      expect(await reconcile([guarded], context)).toBe('changed');
    });
  });

  it('that is already running is awaited, not started again', async () => {
    node.commands.set('kubeadm', { argv: ['earlier'], state: 'running', script: succeeding, cluster: 'cluster-1' });
    expect(await reconcile([command], context)).toBe('changed');
    expect(node.trips.flat()).not.toContain('start');
  });

  it('uses its retry arguments only after an interrupted or failed attempt for the same cluster', async () => {
    node.script = () => succeeding;
    for (const [state, cluster, isReady, argv] of [
      ['lost', 'cluster-1', false, ['kubeadm', 'join', '--again']],
      ['finished', 'cluster-1', false, ['kubeadm', 'join', '--again']],
      ['finished', 'cluster-1', true, ['kubeadm', 'join', '--rest']],
      ['lost', 'another', true, command.argv],
    ] as const) {
      joined = false;
      ready = isReady;
      node.commands.set('kubeadm', { argv: [], state, script: { output: '', status: 1 }, cluster });
      await reconcile([command], context);
      expect(node.commands.get('kubeadm')?.argv).toEqual(argv);
    }
  });

  describe('that fails although its node becomes Ready', () => {
    const failing = { output: 'a Node with this name already exists\n', status: 1 };
    const becomingReady = () => {
      ready = true;
      return failing;
    };
    const failedBefore = () =>
      node.commands.set('kubeadm', { argv: [], state: 'finished', script: failing, cluster: 'cluster-1' });
    const starts = () => node.trips.flat().filter((verb) => verb === 'start').length;

    it('runs its remaining phases if the failed attempt was already a retry', async () => {
      failedBefore();
      node.script = (argv) => (argv.includes('--rest') ? succeeding : becomingReady());
      expect(await reconcile([command], context)).toBe('changed');
      expect(starts()).toBe(2);
    });

    it("is retried only once, even if the node's readiness flaps", async () => {
      failedBefore();
      node.script = () => failing;
      let calls = 0;
      node.run = ([binary]) => ({ status: binary === 'is-ready' ? ++calls % 2 : 0 });
      expect(await firstProblemOf(reconcile([command], context))).toMatchObject({ code: 'command.failed' });
      expect(starts()).toBe(2);
    });

    it('is not retried if this was its first attempt, because the Ready node must then belong to another host', async () => {
      node.script = becomingReady;
      expect(await firstProblemOf(reconcile([command], context))).toMatchObject({ code: 'command.failed' });
      expect(starts()).toBe(1);
    });

    it('is not repeated if the node never becomes Ready', async () => {
      failedBefore();
      node.script = () => failing;
      expect(await firstProblemOf(reconcile([command], context))).toMatchObject({ code: 'command.failed' });
      expect(starts()).toBe(1);
    });
  });

  it('is retried a limited number of times after a transient failure, and not after other failures', async () => {
    const transient = { text: 'is forbidden', times: 2, pauseSeconds: 0 };
    const attempts = async (...outputs: string[]) => {
      let attemptCount = 0;
      joined = false;
      node.commands.clear();
      node.script = () => {
        const output = outputs[attemptCount++];
        return output === undefined ? succeeding : { output, status: 1 };
      };
      const end = await reconcile([{ ...command, retryOn: transient }], context).catch((error: unknown) =>
        error instanceof ProblemError ? error.problems[0].code : error,
      );
      return [attemptCount, end];
    };
    const forbidden = 'error: configmaps "kubeadm-config" is forbidden\n';
    expect(await attempts(forbidden, forbidden)).toEqual([3, 'changed']);
    expect(node.commands.get('kubeadm')?.argv).toEqual(['kubeadm', 'join', '--again']);
    expect(await attempts(forbidden, forbidden, forbidden)).toEqual([3, 'command.failed']);
    expect(await attempts('error: no such file\n')).toEqual([1, 'command.failed']);
  });

  it("that fails has the output of its diagnostic commands appended to the problem's evidence and the step's log", async () => {
    const diagnostics = [
      ['journalctl', '--unit', 'kubelet'],
      ['crictl', 'ps'],
      ['nothing', 'said'],
    ];
    node.script = () => ({ output: 'not healthy\n', status: 1 });
    const before = node.run;
    node.run = (argv) =>
      argv[0] === 'journalctl'
        ? { status: 0, output: 'swap\u001b[31m is on\n' }
        : argv[0] === 'crictl'
          ? { status: 127, output: '' }
          : before(argv);
    const evidence = ['not healthy', '$ journalctl --unit kubelet', 'swap is on'];
    expect(await firstProblemOf(reconcile([{ ...command, diagnostics }], context))).toMatchObject({
      code: 'command.failed',
      evidence,
    });
    expect(events.flatMap((e) => (e.type === 'step-output' ? [e.line] : []))).toEqual(evidence);
  });

  it('that fails is reported with the end of its output, and keeps its inputs for the next attempt', async () => {
    const output = Array.from({ length: 100 }, (_, i) => `line ${i}\n`).join('');
    node.script = () => ({ output, status: 2 });
    const problem = await firstProblemOf(reconcile([command], context));
    expect(problem).toMatchObject({ code: 'command.failed', host: 'm1', params: { status: 2 } });
    expect(problem).toMatchObject({ evidence: output.trimEnd().split('\n').slice(-30) });
  });

  it('that hangs is stopped at its timeout', async () => {
    node.script = () => ({ output: 'waiting', status: undefined });
    expect(await firstProblemOf(reconcile([{ ...command, timeoutSeconds: 0 }], context))).toMatchObject({
      code: 'command.timeout',
    });
    expect(node.commands.get('kubeadm')?.state).toBe('lost');
  });

  it('that was killed by another process is reported as lost', async () => {
    node.commands.set('kubeadm', {
      argv: [],
      state: 'running',
      script: { output: 'a', status: undefined },
      cluster: 'cluster-1',
    });
    const ask = node.request.bind(node);
    node.request = (requests, signal) => {
      const command = node.commands.get('kubeadm');
      if (requests.some((a) => a.verb === 'wait' && a.args[2] !== '0') && command) command.state = 'lost';
      return ask(requests, signal);
    };
    expect(await firstProblemOf(reconcile([command], context))).toMatchObject({ code: 'command.lost', evidence: ['a'] });
  });

  it('that is already done has its leftover input files removed', async () => {
    joined = true;
    node.put('/etc/barque/join.conf', 'left over');
    expect(await states([command])).toEqual(['unsatisfied']);
    await reconcile([command], context);
    expect(node.files.has('/etc/barque/join.conf')).toBe(false);
    expect(node.trips.flat()).not.toContain('start');
  });
});

it('a `no-command` resource stops the named command if it still runs, and leaves others alone', async () => {
  for (const unit of ['snapshot', 'other'])
    node.commands.set(unit, { argv: [unit], state: 'running', script: { output: '', status: undefined }, cluster: 'cluster-1' });
  expect(await reconcile([{ kind: 'no-command', unit: 'snapshot' }], context)).toBe('changed');
  expect([...node.commands.values()].map(({ state }) => state)).toEqual(['lost', 'running']);
  expect(await reconcile([{ kind: 'no-command', unit: 'snapshot' }], context)).toBe('satisfied');
  expect(await reconcile([{ kind: 'no-command', unit: 'never-started' }], context)).toBe('satisfied');
});
