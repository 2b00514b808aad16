import type { RunFollowEvent } from '../../shared/contract/runs.ts';
import type { ClusterSpec } from '../../shared/spec/cluster-spec.ts';
import { phases } from '../../shared/plan/phases.ts';
import { problem } from '../../shared/problems/problem.ts';
import type { RunEventBody, RunEvent, RunOutcome, StepSummary } from '../../shared/operations/run/event.ts';
import { buildTestPlan } from '../fixtures/site.ts';

/** Sleeps; rejects if the signal is aborted. */
export const sleep = (ms: number, signal: AbortSignal): Promise<void> =>
  new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const timer = setTimeout(resolve, ms);
    signal.addEventListener('abort', () => {
      clearTimeout(timer);
      reject(new Error('aborted'));
    });
  });

const tickMs = 20;
const concurrency = 8;

/** A simulated run: its steps finish one after the other, with the given number of events a second. */
export class MockRun {
  readonly id = `run-${Date.now().toString(36)}`;
  readonly ended: Promise<RunOutcome>;
  paused = false;
  readonly #events: RunEvent[] = [];
  readonly #lines = new Map<string, { at: number; line: string }[]>();
  #cancelled = false;
  #isFinished = false;

  constructor(
    spec: ClusterSpec,
    options: { readonly steps?: number | undefined; readonly rate: number; readonly fail?: string | undefined },
  ) {
    const steps = options.steps === undefined ? realPlanSteps(spec) : syntheticSteps(spec, options.steps);
    this.#emit({ type: 'run-started', run: this.id, cluster: spec.name, steps });
    this.ended = this.#play(steps, options);
  }

  cancel(): void {
    this.#cancelled = true;
  }

  log(step: string, from: number, count: number) {
    const lines = this.#lines.get(step) ?? [];
    return { total: lines.length, lines: lines.slice(from, from + count) };
  }

  async *follow(signal: AbortSignal): AsyncGenerator<RunFollowEvent, undefined> {
    let from = 0;
    while (!signal.aborted) {
      const events = this.#events.slice(from);
      from += events.length;
      if (events.length > 0) yield { type: 'events', events };
      if (this.#isFinished && from === this.#events.length) return;
      await sleep(tickMs, signal);
    }
  }

  #emit(event: RunEventBody): void {
    this.#events.push({ at: Date.now(), ...event });
    if (event.type !== 'step-output') return;
    const lines = this.#lines.get(event.step) ?? [];
    lines.push({ at: Date.now(), line: event.line });
    this.#lines.set(event.step, lines);
  }

  async #play(
    steps: readonly StepSummary[],
    { rate, fail }: { readonly rate: number; readonly fail?: string | undefined },
  ): Promise<RunOutcome> {
    const waiting = [...steps];
    const running: { step: StepSummary; left: number }[] = [];
    const neverAborted = new AbortController().signal;
    while ((waiting.length > 0 && !this.#cancelled) || running.length > 0) {
      await sleep(tickMs, neverAborted);
      for (let n = 0; n < (rate * tickMs) / 1000; n++) {
        while (running.length < concurrency && waiting.length > 0 && !this.paused && !this.#cancelled) {
          const step = waiting.shift();
          if (step === undefined) break;
          running.push({ step, left: 6 });
          this.#emit({ type: 'step-started', step: step.id });
        }
        const current = running[n % Math.max(1, running.length)];
        if (current === undefined) break;
        current.left--;
        const { id, title, host } = current.step;
        if (current.left === 4) this.#emit({ type: 'resource-changing', step: id, what: 'file /etc/hosts' });
        else if (current.left === 3) this.#emit({ type: 'step-progress', step: id, sent: 5e7, total: 1e8 });
        else if (current.left === 2) this.#emit({ type: 'step-waiting', step: id, what: 'nodes-ready: w1' });
        else if (current.left > 0) this.#emit({ type: 'step-output', step: id, line: `[${title}] working on ${host}` });
        if (current.left > 0) continue;
        running.splice(running.indexOf(current), 1);
        if (title === 'join' && host === fail) {
          const failed = problem(
            'check.firewall',
            { services: ['firewalld'] },
            { host, evidence: ['[preflight] running checks', 'error: timed out'] },
          );
          this.#emit({ type: 'step-finished', step: id, outcome: 'failed', problems: [failed] });
          this.#emit({ type: 'run-finished', outcome: 'failed', problems: [failed] });
          this.#isFinished = true;
          return 'failed';
        }
        this.#emit({ type: 'step-finished', step: id, outcome: 'changed', problems: [] });
      }
    }
    const outcome = this.#cancelled ? 'cancelled' : 'success';
    this.#emit({ type: 'run-finished', outcome, problems: [] });
    this.#isFinished = true;
    return outcome;
  }
}

const realPlanSteps = (spec: ClusterSpec): StepSummary[] =>
  buildTestPlan(spec).steps.map(({ id, phase, title, host }) => ({
    id,
    phase,
    title,
    host,
  }));

const syntheticSteps = (spec: ClusterSpec, stepsPerNode: number): StepSummary[] =>
  Array.from({ length: stepsPerNode }, (_, n) => n).flatMap((n) =>
    spec.nodes.map(({ name }) => ({
      id: `step-${n}/${name}`,
      phase: phases[Math.min(phases.length - 1, 2 + Math.floor((n * (phases.length - 2)) / stepsPerNode))] ?? 'prepare',
      title: `step-${n}`,
      host: name,
    })),
  );
