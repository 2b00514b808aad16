import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import type { CleanupStep, Planner } from '../../../shared/operations/operation.ts';
import { type AnyRequest, clusterOperationOf, type OperationRequest } from '../../../shared/operations/requests.ts';
import type { StepDraft } from '../../../shared/operations/planner/step.ts';
import type { Resource } from '../../../shared/plan/resources/resource.ts';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { readRunState } from '../workspace/journal/run-state.ts';
import type { OperateOptions, Practice } from '../simulator/practice.fixture.ts';
import { savedCluster } from '../simulator/saved-cluster.fixture.ts';
import { prepareClusterOperation } from './cluster-operation.ts';
import type { Prepare } from './prepared-run.ts';
import { readRenewal } from '../workspace/renewal-record.ts';

const { signal } = new AbortController();
let practice: Practice;
beforeEach(async () => {
  ({ practice } = await savedCluster(1, 1));
});
afterEach(() => practice.close());

/** Runs a custom planner under the name of an existing operation. */
const withPlanner =
  (planner: Planner<OperationRequest>, request: OperationRequest = { operation: 'start' }): Prepare<AnyRequest> =>
  (_, context, abort) =>
    prepareClusterOperation(clusterOperationOf(request), planner, request, context, abort);

const latestState = async () => readRunState(practice.workspace, (await practice.workspace.runs()).at(-1) ?? '', signal);

describe('clean-up steps', () => {
  const fault = `${layout.state}/fault`;
  const hasFault = (host: string) => practice.onHost(host).readFile(fault) !== undefined;
  const removal: Resource = { kind: 'absent', path: fault };
  const failure: Resource = {
    kind: 'command',
    unit: 'fails',
    argv: ['false'],
    done: ['false'],
    timeoutSeconds: 10,
    undo: 'none-needed',
  };
  const kind = (title: string) => ({ title, label: { en: title, zh: title } });

  /** On the worker and then on the master: injects a fault, measures, and heals it. */
  const drill = (measurement: Resource[], cleanups: Partial<CleanupStep>[] = [{}]): Planner<OperationRequest> => ({
    plan: ({ nodes }) => {
      const steps: StepDraft[] = [];
      const cleanup: CleanupStep[] = [];
      for (const node of nodes.toReversed()) {
        const add = (title: string, resources: Resource[]) => {
          const needs = steps.slice(-1).map((last) => `${last.kind.title}/${last.node.name}`);
          steps.push({ phase: 'power', kind: kind(title), node, needs, resources });
        };
        add('inject', [{ kind: 'file', path: fault, mode: 0o600, content: 'on\n' }]);
        add('measure', measurement);
        add('heal', [removal]);
        const undo = {
          ifStarted: `inject/${node.name}`,
          unlessSucceeded: `heal/${node.name}`,
          timeoutSeconds: 20,
          resources: [removal],
        };
        cleanup.push(
          ...cleanups.map((overrides): CleanupStep => ({ phase: 'etcd', kind: kind('undo'), node, ...undo, ...overrides })),
        );
      }
      return { refused: [], warnings: [], steps, cleanup, recordOnSuccess: (record) => record };
    },
  });

  /** Runs the planner's steps and cancels after one of them. Also returns the ids of the clean-up steps. */
  async function run(planner: Planner<OperationRequest>, cancelAfter = '', { observer }: OperateOptions = {}) {
    const cancel = new AbortController();
    const cleanup: string[] = [];
    const end = await practice.operate(
      { operation: 'start' },
      {
        prepare: withPlanner(planner),
        signal: cancel.signal,
        observer: (event) => {
          if (event.type === 'step-finished' && event.step === cancelAfter) cancel.abort();
          if (event.type === 'cleanup-started') cleanup.push(...event.steps.map(({ id }) => id));
          observer?.(event);
        },
      },
    );
    return { outcome: end.outcome, codes: end.problems.map(({ code }) => code), cleanup };
  }

  test('do not run after a success', async () => {
    expect(await run(drill([]))).toEqual({ outcome: 'success', codes: [], cleanup: [] });
  });

  test('undo the started work when a step fails, and appear in the journal', async () => {
    expect(await run(drill([failure]))).toEqual({ outcome: 'failed', codes: ['command.failed'], cleanup: ['undo/worker-1'] });
    expect(hasFault('worker-1')).toBe(false);
    const { steps, counts, status } = await latestState();
    expect([...steps].at(-1)).toMatchObject({ id: 'undo/worker-1', status: 'changed' });
    expect([status, counts]).toMatchObject(['failed', { changed: 2, failed: 1, waiting: 4 }]);
  });

  test('run after cancellation, except for what the plan has already undone', async () => {
    expect(await run(drill([]), 'inject/master-1')).toEqual({ outcome: 'cancelled', codes: [], cleanup: ['undo/master-1'] });
    expect(hasFault('master-1')).toBe(false);
  });

  test('continue after one of them fails, and report the failure', async () => {
    const end = await run(drill([], [{ kind: kind('broken'), resources: [failure] }, {}]), 'inject/worker-1');
    expect(end).toEqual({ outcome: 'cancelled', codes: ['run.cleanup-failed'], cleanup: ['broken/worker-1', 'undo/worker-1'] });
    expect(hasFault('worker-1')).toBe(false);
  });

  const cutPowerOnCleanup = (event: RunEvent) => {
    if (event.type === 'cleanup-started') practice.onHost('worker-1').cutPower();
  };

  test('fail if their host is disconnected', async () => {
    expect((await run(drill([]), 'inject/worker-1', { observer: cutPowerOnCleanup })).codes).toEqual(['run.cleanup-failed']);
  });

  test('wait for a disconnected host if awaitsHost is set', async () => {
    await practice.close();
    ({ practice } = await savedCluster(1, 1, { transport: 'SSH' }));
    const observer = (event: RunEvent) => {
      cutPowerOnCleanup(event);
      if (event.type === 'step-waiting' && event.step === 'undo/worker-1') void practice.onHost('worker-1').start();
    };
    expect((await run(drill([], [{ awaitsHost: true }]), 'inject/worker-1', { observer })).codes).toEqual([]);
    expect(hasFault('worker-1')).toBe(false);
  });

  test('remove the snapshot of a backup that was cancelled', async () => {
    const cancel = new AbortController();
    const observer = (event: RunEvent) => {
      if (event.type === 'step-finished' && event.step === 'take-snapshot/master-1') cancel.abort();
    };
    await practice.operate({ operation: 'back-up', name: '20260131-093005' }, { observer, signal: cancel.signal });
    expect([...(await latestState()).steps].at(-1)).toMatchObject({ id: 'clear-snapshot/master-1', status: 'changed' });
    expect((await practice.run('master-1', 'ls', layout.snapshots)).output).toBe('');
  });
});

test("passes the bundle's manifest to the planner if the request names a bundle", async () => {
  const versions: unknown[] = [];
  const planner: Planner<OperationRequest> = {
    plan: ({ bundle }) => {
      versions.push(bundle?.kubernetes);
      return { refused: [], warnings: [], steps: [], recordOnSuccess: (record) => record };
    },
  };
  const request = { operation: 'start' as const, bundle: practice.hosts.bundle, accepted: [] };
  await practice.operate(request, { prepare: withPlanner(planner, request) });
  await practice.operate({ operation: 'start' }, { prepare: withPlanner(planner) });
  expect(versions).toEqual([practice.spec.kubernetes.version, undefined]);
});

describe('a certificate renewal', () => {
  test('records the speed of the simulated hosts', async () => {
    await practice.operate({ operation: 'renew' }, { speed: 50 });
    expect(await latestState()).toMatchObject({ status: 'success', speed: 50 });
  });

  test("gives up on a lost host after the caller's time limit, and masks its problems", async () => {
    await practice.close();
    ({ practice } = await savedCluster(1, 1, { transport: 'SSH' }));
    const observer = (event: RunEvent) => {
      if (event.type === 'run-started') practice.onHost('master-1').cutPower();
    };
    const reconnectPolicy = { within: 1, firstPause: 1, longestPause: 1 };
    const { outcome, problems } = await practice.operate(
      { operation: 'renew' },
      { observer, reconnectPolicy, maskSecrets: () => '*' },
    );
    expect([outcome, problems[0]?.code]).toEqual(['failed', 'ssh.connection-lost']);
    const texts = problems.flatMap(({ params }) => Object.values(params)).filter((value) => typeof value === 'string');
    expect([...new Set(texts)]).toEqual(['*']);
  });

  test('stores nothing before it is confirmed', async () => {
    const secrets = () => readFile(join(practice.workspace.dir, 'vault.json'), 'utf8');
    const before = await secrets();
    const begin = async () => {
      expect([await readRenewal(practice.workspace.dir), await secrets()]).toEqual([undefined, before]);
    };
    expect((await practice.operate({ operation: 'renew' }, { begin })).outcome).toBe('success');
    expect(await secrets()).not.toBe(before);
  });
});
