import { expect, it } from 'vitest';
import type { RunEvent, StepSummary } from './run/event.ts';
import { reduce } from './run/reduce.ts';
import { initialRunState, type RunState } from './run/state.ts';
import { estimateTimeLeft, estimateDuration } from './time-left.ts';
import { typicalStepMs } from './step-kinds.ts';

const step = (phase: StepSummary['phase'], title: string, host: string): StepSummary => ({
  id: `${title}/${host}`,
  phase,
  title,
  host,
});
const steps = [step('images', 'images', 'm1'), step('control-plane', 'init', 'm1'), step('workers', 'join', 'w1')];
const runStarted: RunEvent = { at: 0, type: 'run-started', run: 'r', cluster: 'c', steps };
const stateAfter = (...events: RunEvent[]): RunState => [runStarted, ...events].reduce(reduce, initialRunState);
const stepEvents = (id: string, from: number, to: number): RunEvent[] => [
  { at: from, type: 'step-started', step: id },
  { at: to, type: 'step-finished', step: id, outcome: 'changed', problems: [] },
];
const typicalMs = (...titles: string[]): number => titles.reduce((sum, title) => sum + (typicalStepMs(title) ?? 0), 0);

it('the remaining time is not estimated before the first step has finished, or after the last one', () => {
  expect(estimateTimeLeft(stateAfter(), 1000)).toBeUndefined();
  const all = steps.flatMap(({ id }) => stepEvents(id, 0, 1000));
  expect(estimateTimeLeft(stateAfter(...all), 1000)).toBeUndefined();
});

it('estimates the typical time of the remaining phases if steps run at the typical pace', () => {
  const duration = typicalMs('images');
  expect(estimateTimeLeft(stateAfter(...stepEvents('images/m1', 0, duration)), duration)).toBeCloseTo(typicalMs('init', 'join'));
});

it('scales the estimate by the speed of simulated hosts', () => {
  const fast = [{ ...runStarted, speed: 10 }, ...stepEvents('images/m1', 0, typicalMs('images') / 10)].reduce(
    reduce,
    initialRunState,
  );
  expect(estimateTimeLeft(fast, 0)).toBeCloseTo(typicalMs('init', 'join') / 10);
});

it('moves the remaining-time estimate towards the observed pace without overshooting it', () => {
  const estimate = (factor: number) =>
    estimateTimeLeft(stateAfter(...stepEvents('images/m1', 0, typicalMs('images') * factor)), 0) ?? 0;
  expect(estimate(4)).toBeGreaterThan(estimate(1));
  expect(estimate(4)).toBeLessThan(estimate(1) * 4);
  expect(estimate(0.1)).toBeLessThan(estimate(1));
});

it('keeps the remaining-time estimate bounded if a step takes far longer than usual', () => {
  const events: RunEvent[] = [
    ...stepEvents('images/m1', 0, typicalMs('images')),
    { at: 20_000, type: 'step-started', step: 'init/m1' },
  ];
  const state = stateAfter(...events);
  const early = estimateTimeLeft(state, 21_000) ?? 0;
  const late = estimateTimeLeft(state, 600_000) ?? 0;
  expect(late).toBeLessThan(early);
  expect(late).toBeGreaterThan(typicalMs('join'));
});

it('the remaining-time estimate accounts for the limit on parallel transfers', () => {
  const many = Array.from({ length: 40 }, (_, n) => step('images', 'images', `w${n}`));
  const state = [{ ...runStarted, steps: many }, ...stepEvents('images/w0', 0, typicalMs('images'))].reduce(
    reduce,
    initialRunState,
  );
  expect(estimateTimeLeft(state, 0)).toBeCloseTo((39 / 4) * typicalMs('images'));
});

it("estimates a plan's duration from typical step times, with hosts working in parallel", () => {
  const [images, init, join] = steps;
  if (images === undefined || init === undefined || join === undefined) throw new Error('three steps');
  expect(estimateDuration(steps)).toBe(typicalMs('images') + typicalMs('init') + typicalMs('join'));
  expect(estimateDuration([join, { ...join, host: 'w2' }, { ...join, host: 'w3' }])).toBe(typicalMs('join'));
  expect(estimateDuration([])).toBe(0);
});
