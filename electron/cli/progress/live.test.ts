import { describe, expect, test } from 'vitest';
import type { RunEvent, StepSummary } from '../../../shared/operations/run/event.ts';
import { displayWidth } from '../columns.ts';
import { started, stateAfter } from './events.fixture.ts';
import { liveLines } from './live.ts';

const stepStarted = (at: number, step: string): RunEvent => ({ at, type: 'step-started', step });
const bar = (filled: number) => '█'.repeat(filled) + '░'.repeat(30 - filled);

describe('the live view of a run', () => {
  test('shows the progress of the run and what each running step is doing', () => {
    const state = stateAfter(
      started,
      stepStarted(1000, 'prepare/m1'),
      { at: 2000, type: 'step-finished', step: 'prepare/m1', outcome: 'changed', problems: [] },
      stepStarted(2000, 'images/m1'),
      { at: 2500, type: 'step-progress', step: 'images/m1', sent: 12_400_000, total: 300_000_000 },
      stepStarted(3000, 'join/w1'),
      { at: 3100, type: 'step-output', step: 'join/w1', line: '[preflight] Running pre-flight checks' },
    );
    expect(liveLines(state, 4000, 'en', 100)).toEqual([
      `${bar(8)} 1/4  3.0 s`,
      '  m1           images  2.0 s  12 / 300 MB',
      '  w1           kubeadm join  1.0 s  [preflight] Running pre-flight checks',
    ]);
  });

  test('shows what a step is waiting for instead of its output', () => {
    const state = stateAfter(
      started,
      stepStarted(1000, 'nodes-ready/m1'),
      { at: 1100, type: 'step-output', step: 'nodes-ready/m1', line: 'x' },
      { at: 1200, type: 'step-waiting', step: 'nodes-ready/m1', what: 'w1, w2' },
    );
    expect(liveLines(state, 1500, 'zh', 100)[1]).toBe('  m1           验证：所有节点 Ready  0.5 s  w1, w2');
  });

  test('keeps every line narrower than the terminal, also in Chinese, so that none wraps', () => {
    const state = stateAfter(started, stepStarted(1000, 'nodes-ready/m1'), {
      at: 1100,
      type: 'step-waiting',
      step: 'nodes-ready/m1',
      what: '节点'.repeat(100),
    });
    for (let width = 2; width < 120; width++)
      for (const line of liveLines(state, 2000, 'zh', width)) expect(displayWidth(line)).toBeLessThan(width);
    expect(displayWidth(liveLines(state, 2000, 'zh', 60)[1] ?? '')).toBeGreaterThanOrEqual(58);
  });

  test('shows the first of many running steps, and the number of the others', () => {
    const steps: StepSummary[] = Array.from({ length: 40 }, (_, i) => ({
      id: `images/w${i}`,
      phase: 'images',
      title: 'images',
      host: `w${i}`,
    }));
    const state = stateAfter({ ...started, steps } as RunEvent, ...steps.map(({ id }) => stepStarted(1000, id)));
    const lines = liveLines(state, 1000, 'en', 80);
    expect(lines).toHaveLength(14);
    expect(lines[1]).toMatch(/^ {2}w0 /);
    expect(lines.at(-1)).toBe('  … 28');
  });

  test('shows an empty bar before the plan is known', () => {
    expect(liveLines(stateAfter(), 5000, 'en', 80)).toEqual([`${bar(0)} 0/0  0.0 s`]);
  });
});
