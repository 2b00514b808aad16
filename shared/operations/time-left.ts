import type { Phase } from '../plan/phases.ts';
import { elapsed } from './run/selectors.ts';
import type { RunState, StepState } from './run/state.ts';
import { typicalStepMs } from './step-kinds.ts';

/** The assumed duration of a step that was never measured. */
const defaultStepMs = 5_000;
/** Phases in which few steps run in parallel, because hosts receive data from the operator's machine. */
const transferPhases: ReadonlySet<Phase> = new Set(['packages', 'images']);
/** How many steps run at once. */
const parallelism = { inTransferPhase: 4, inOtherPhases: 64, perHost: 3 };
/** After this much observed work, in ms, the observed pace has the same weight as the typical durations. */
const priorWeightMs = 20_000;
const maxSlowdown = 20;

export const typicalMs = ({ title }: Pick<StepState, 'title'>): number => typicalStepMs(title) ?? defaultStepMs;

/** Estimates the duration of steps from their typical durations, in ms. */
export const estimateDuration = (steps: readonly Pick<StepState, 'title' | 'phase' | 'host'>[]): number =>
  totalDuration(steps.map((step) => ({ phase: step.phase, host: step.host, ms: typicalMs(step) })));

interface Work {
  readonly phase: Phase;
  readonly host: string;
  readonly ms: number;
}

/** Estimates the total duration: phases run in sequence, and hosts in parallel. */
function totalDuration(items: readonly Work[]): number {
  const phases = new Map<Phase, { readonly hosts: Map<string, number>; sum: number; longest: number }>();
  for (const { phase: name, host, ms } of items) {
    const phase = phases.get(name) ?? { hosts: new Map<string, number>(), sum: 0, longest: 0 };
    phases.set(name, phase);
    phase.hosts.set(host, (phase.hosts.get(host) ?? 0) + ms);
    phase.sum += ms;
    phase.longest = Math.max(phase.longest, ms);
  }
  let total = 0;
  for (const [name, { hosts, sum, longest }] of phases) {
    const busiest = Math.max(...hosts.values()) / parallelism.perHost;
    const concurrency = transferPhases.has(name) ? parallelism.inTransferPhase : parallelism.inOtherPhases;
    total += Math.max(longest, busiest, sum / concurrency);
  }
  return total;
}

/**
 * Estimates the remaining time of a run, in ms: the typical duration of the remaining work, at the observed pace. Undefined if no
 * work remains, or if no step has finished yet.
 */
export function estimateTimeLeft(state: RunState, now: number): number | undefined {
  const pending: Work[] = [];
  let expectedMs = 0;
  let actualMs = 0;
  for (const step of state.steps) {
    if (step.status === 'changed') {
      expectedMs += typicalMs(step) / state.speed;
      actualMs += elapsed(step, now);
    }
    if (step.status !== 'waiting' && step.status !== 'running') continue;
    pending.push({ phase: step.phase, host: step.runsOn ?? step.host, ms: remainingMs(step, state.speed, now) });
  }
  if (pending.length === 0 || expectedMs === 0) return undefined;
  const weight = priorWeightMs / state.speed;
  const pace = Math.min(maxSlowdown, (actualMs + weight) / (expectedMs + weight));
  return totalDuration(pending) * pace;
}

/**
 * Estimates a step's remaining time. Transfers report their own progress; an overdue step is expected to need a little longer.
 * @param speed how many times faster than real hosts a simulated run is
 */
function remainingMs(step: StepState, speed: number, now: number): number {
  const fullMs = typicalMs(step) / speed;
  if (step.status === 'waiting') return fullMs;
  const { progress } = step;
  const fractionDone =
    progress !== undefined && progress.total > 0 ? progress.sent / progress.total : elapsed(step, now) / fullMs;
  return fullMs * Math.max(0.1, 1 - fractionDone);
}
