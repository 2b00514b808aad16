import { describe, expect, test } from 'vitest';
import type { Outcome, RunEvent } from '../../../shared/operations/run/event.ts';
import { started } from './events.fixture.ts';
import { lineProgress } from './lines.ts';

function renderLines(language: 'en' | 'zh', events: readonly RunEvent[]): string[] {
  const lines: string[] = [];
  const progress = lineProgress((text) => lines.push(text), language);
  for (const event of events) progress.event(event);
  return lines;
}

const stepStarted = (at: number, step: string): RunEvent => ({ at, type: 'step-started', step });
const stepFinished = (at: number, step: string, outcome: Outcome): RunEvent => ({
  at,
  type: 'step-finished',
  step,
  outcome,
  problems: [],
});

describe('line-based progress', () => {
  test('prints a finished step with the elapsed time, the host, the title and its duration', () => {
    expect(renderLines('en', [started, stepStarted(2000, 'images/m1'), stepFinished(66_000, 'images/m1', 'changed')])).toEqual([
      '    1:05  m1           images: done (1:04)\n',
    ]);
    expect(renderLines('zh', [started, stepStarted(2000, 'join/w1'), stepFinished(3200, 'join/w1', 'failed')])).toEqual([
      '   2.2 s  w1           kubeadm join: 失败 (1.2 s)\n',
    ]);
  });

  test('prints a skipped step', () => {
    expect(renderLines('en', [started, stepStarted(2000, 'join/w1'), stepFinished(2000, 'join/w1', 'skipped')])).toEqual([
      '   1.0 s  w1           kubeadm join: SKIPPED (0.0 s)\n',
    ]);
  });

  test('prints what a step is waiting for', () => {
    expect(
      renderLines('en', [
        started,
        stepStarted(1000, 'nodes-ready/m1'),
        { at: 1500, type: 'step-waiting', step: 'nodes-ready/m1', what: 'w1' },
      ]),
    ).toEqual(['   0.5 s  m1           verify: every node is Ready, waiting: w1\n']);
  });

  test('omits unchanged steps, step starts, output and transfers', () => {
    expect(
      renderLines('en', [
        started,
        stepStarted(1000, 'prepare/m1'),
        { at: 1100, type: 'step-output', step: 'prepare/m1', line: 'x' },
        { at: 1100, type: 'step-progress', step: 'prepare/m1', sent: 1, total: 2 },
        stepFinished(1200, 'prepare/m1', 'satisfied'),
      ]),
    ).toEqual([]);
  });

  test('ignores an event of an unknown step', () => {
    expect(renderLines('en', [started, stepFinished(2000, 'gone/m9', 'changed')])).toEqual([]);
  });
});
