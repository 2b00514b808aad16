import type { Phase } from '../plan/phases.ts';
import { elapsed } from './run/selectors.ts';
import type { RunState, StepState } from './run/state.ts';
import { usualMsOf } from './step-kinds.ts';

/** The time of a step that was never measured. */
const unknownMs = 5_000;
/** Phases in which few steps run in parallel, because hosts receive data from the operator's machine. */
const sending: ReadonlySet<Phase> = new Set(['packages', 'images']);
const lanes = { sending: 4, others: 64, host: 3 };
/** How much observed work has the same weight as the usual times. */
const prior = 20_000;
const slowest = 20;

const usual = ({ title }: Pick<StepState, 'title'>): number => usualMsOf(title) ?? unknownMs;

/** The usual time of steps, in ms. */
export const usualTime = (steps: readonly Pick<StepState, 'title' | 'phase' | 'host'>[]): number =>
  together(steps.map((step) => ({ phase: step.phase, host: step.host, ms: usual(step) })));

interface Work {
  readonly phase: Phase;
  readonly host: string;
  readonly ms: number;
}

/** The time that work takes phase by phase, where hosts work side by side. */
function together(works: readonly Work[]): number {
  const phases = new Map<Phase, { readonly hosts: Map<string, number>; sum: number; longest: number }>();
  for (const { phase: name, host, ms } of works) {
    const phase = phases.get(name) ?? { hosts: new Map<string, number>(), sum: 0, longest: 0 };
    phases.set(name, phase);
    phase.hosts.set(host, (phase.hosts.get(host) ?? 0) + ms);
    phase.sum += ms;
    phase.longest = Math.max(phase.longest, ms);
  }
  let all = 0;
  for (const [name, { hosts, sum, longest }] of phases) {
    const busiest = Math.max(...hosts.values()) / lanes.host;
    all += Math.max(longest, busiest, sum / (sending.has(name) ? lanes.sending : lanes.others));
  }
  return all;
}

/**
 * The estimated remaining time of a run, in ms: the usual time of the remaining work, phase by phase, at the observed pace.
 * Undefined if nothing is left, or if there is nothing to judge by yet.
 */
export function timeLeft(state: RunState, now: number): number | undefined {
  const rest: Work[] = [];
  let usually = 0;
  let took = 0;
  for (const step of state.steps) {
    if (step.status === 'changed') {
      usually += usual(step) / state.speed;
      took += elapsed(step, now);
    }
    if (step.status !== 'waiting' && step.status !== 'running') continue;
    rest.push({ phase: step.phase, host: step.host, ms: remaining(step, state.speed, now) });
  }
  if (rest.length === 0 || usually === 0) return undefined;
  const weight = prior / state.speed;
  const pace = Math.min(slowest, (took + weight) / (usually + weight));
  return together(rest) * pace;
}

/** Transfers report their own progress. A step that has exceeded its usual time is expected to need a little longer. */
function remaining(step: StepState, speed: number, now: number): number {
  const whole = usual(step) / speed;
  if (step.status === 'waiting') return whole;
  const { progress } = step;
  const done = progress !== undefined && progress.total > 0 ? progress.sent / progress.total : elapsed(step, now) / whole;
  return whole * Math.max(0.1, 1 - done);
}
