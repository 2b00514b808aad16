import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { HostSpeed } from '../../node/host-speed.ts';
import { createReconcileFixture, firstProblemOf } from '../../resources/reconciling.fixture.ts';
import { runHealthCheck } from './health-check.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => void vi.useRealTimers());

class WithoutPauses extends HostSpeed {
  override pauseMs(): number {
    return 0;
  }
}

/** Waits for 30 pods with a timeout of 240 s. `readyAfter` returns how many are Ready after each minute. */
async function waitForPods(readyAfter: (minutes: number) => number, factor = 1) {
  const { node, context, events } = createReconcileFixture();
  node.speed = new WithoutPauses(factor);
  let minutes = 0;
  node.run = (argv) => {
    if (!argv.join().includes('.status.phase')) return { status: 0 };
    vi.advanceTimersByTime(60_000);
    const ready = readyAfter(++minutes);
    return {
      status: 0,
      output: Array.from({ length: 30 }, (_, i) => `p${i} Running ${i < ready ? 'True' : 'False'} m1\n`).join(''),
    };
  };
  const healthCheck = { name: 'system-pods-ready', namespaces: ['kube-system'] } as const;
  const end = await firstProblemOf(
    runHealthCheck({ kind: 'health-check', check: healthCheck, timeoutSeconds: 240 }, context, new Map()),
  );
  return { end, minutes, events };
}

test('a health check continues past its timeout while pods become Ready, and reports the pending ones', async () => {
  const { end, minutes, events } = await waitForPods((minutes) => 27 + Math.floor(minutes / 3));
  expect([end, minutes]).toEqual(['none', 9]);
  expect(events.flatMap((event) => (event.type === 'step-waiting' ? [event.what] : []))).toEqual([
    'p27\np28\np29',
    'p28\np29',
    'p29',
  ]);
});

test('a health check fails at its timeout if there is no progress', async () => {
  expect(await waitForPods(() => 29)).toMatchObject({ end: { code: 'proof.failed', params: { seconds: 240 } }, minutes: 4 });
});

test('a pod that flaps between Ready and not Ready does not count as progress', async () => {
  expect(await waitForPods((minutes) => 28 + (minutes % 2))).toMatchObject({ end: { code: 'proof.failed' }, minutes: 6 });
});

test('a health check fails after four times its timeout, even with progress', async () => {
  expect(await waitForPods((minutes) => minutes)).toMatchObject({ end: { code: 'proof.failed' }, minutes: 16 });
});

test('a pod network test fails at its timeout, although its pods name other failures in every round', async () => {
  const { node, context } = createReconcileFixture();
  node.speed = new WithoutPauses();
  let minutes = 0;
  node.run = (argv) => {
    if (!argv.includes('--tail=1')) return { status: 0, output: argv.includes('pods') ? 'proof-1 Running False m1\n' : '' };
    vi.advanceTimersByTime(60_000);
    return { status: 0, output: `[pod/proof-1/proof] failed: 10.244.1.${++minutes}\n` };
  };
  const check = { name: 'pod-network', nodes: ['m1'], image: 'busybox', dnsDomain: 'cluster.local' } as const;
  const end = await firstProblemOf(runHealthCheck({ kind: 'health-check', check, timeoutSeconds: 120 }, context, new Map()));
  expect({ end, minutes }).toMatchObject({ end: { code: 'proof.failed' }, minutes: 2 });
});

test('the slow-host factor multiplies the timeout', async () => {
  expect(await waitForPods(() => 29, 3)).toMatchObject({ end: { params: { seconds: 720 } }, minutes: 12 });
});
