import { createHash } from 'node:crypto';
import { z } from 'zod';
import type { RunEvent } from '../../../shared/operations/run/event.ts';

export const topologies = ['stacked', 'external'] as const;
/** Three hosts have the role `etcd`. In `etcd-moving` they have just joined, and the masters still have their members. */
const kindsWithEtcdHosts = ['etcd-hosts', 'etcd-moving'] as const;
/** An adopted cluster has stacked etcd, and operations of its own. */
export const clusterKinds = [...topologies, 'adopted', ...kindsWithEtcdHosts] as const;
export type Topology = (typeof clusterKinds)[number];

export const hasEtcdHosts = (topology: Topology): boolean => kindsWithEtcdHosts.some((kind) => kind === topology);

/** Where the second operation is started: in the workspace of the first, or in a copy from before the first. */
export const copies = ['same', 'copy'] as const;
export type Copy = (typeof copies)[number];

/** A moment in a command: the first change or the end of the `nth` step of a kind. It has the same meaning on every site. */
const moment = z.object({ title: z.string(), nth: z.number() });
export type Moment = z.infer<typeof moment>;

/** How the first operation ends. Its name is `finished`, `kill@PHASE` or `lose@PHASE`, with `/STEP` for a certain kind of step. */
const stop = z.object({ name: z.string(), by: z.enum(['kill', 'lose']).optional(), at: moment.optional() });
export type Stop = z.infer<typeof stop>;

export const finished: Stop = { name: 'finished' };

const pairCase = z.object({ topology: z.enum(clusterKinds), first: z.string(), stop, second: z.string(), copy: z.enum(copies) });
export type Case = z.infer<typeof pairCase>;

export const secondOutcome = z.enum(['succeeded', 'failed', 'refused']);

/** A case that ends healthy on the simulator, and the outcome of its second operation there. */
export const prediction = pairCase.extend({ outcome: secondOutcome });
export type Prediction = z.infer<typeof prediction>;

export const hashOf = (text: string): number => createHash('sha256').update(text).digest().readUInt32BE();

export const nameOf = (one: Case): string => [one.topology, one.first, one.stop.name, one.second, one.copy].join(':');

/** The topology of a first operation in a round. */
export const topologyInRound = (first: string, round: number): Topology =>
  (hashOf(first) + round) % 2 === 0 ? 'stacked' : 'external';

/**
 * The stop and the workspace for the `nth` second operation in a round. They rotate, so that a round has each pair of operations once,
 * and `4 * stopCount` rounds have every case.
 */
export function variantInRound(nth: number, stopCount: number, round: number): { readonly stop: number; readonly copy: Copy } {
  const index = nth + Math.floor(round / 2);
  const stop = index % stopCount;
  return { stop, copy: (Math.floor(index / stopCount) + Math.floor(stop / 2)) % 2 === 0 ? 'same' : 'copy' };
}

interface StartedStep extends Moment {
  readonly id: string;
  readonly phase: string;
  readonly host: string;
}

/** Follows the events of a command. @returns for each event its step, if that has started */
export function trackSteps(): (event: RunEvent) => StartedStep | undefined {
  const planned = new Map<string, Omit<StartedStep, 'nth'>>();
  const started = new Map<string, StartedStep>();
  const counts = new Map<string, number>();
  return (event) => {
    if (event.type === 'run-started') for (const step of event.steps) planned.set(step.id, step);
    const step = event.type === 'step-started' ? planned.get(event.step) : undefined;
    if (step) {
      const nth = (counts.get(step.title) ?? 0) + 1;
      counts.set(step.title, nth);
      started.set(step.id, { ...step, nth });
    }
    return 'step' in event ? started.get(event.step) : undefined;
  };
}

export const marksMoment = ({ type }: RunEvent): boolean => type === 'resource-changed' || type === 'step-finished';

/**
 * The stops of a command, from the events of its undisturbed run: in each phase of its plan, the middle one of the steps that change
 * something. A phase without changes gives a stop only if something has changed since the previous stop.
 * @param stopsAt whether a kind of step gets a stop of its own
 */
export function listStops(events: readonly RunEvent[], stopsAt: (title: string) => boolean): Stop[] {
  const track = trackSteps();
  const moments = new Map<StartedStep, { readonly isChange: boolean; readonly changesSoFar: number }>();
  let changesSoFar = 0;
  for (const event of events) {
    const step = track(event);
    const isChange = event.type === 'resource-changed';
    changesSoFar += Number(isChange);
    if (step && marksMoment(event) && !moments.has(step)) moments.set(step, { isChange, changesSoFar });
  }
  const groups = new Map<string, StartedStep[]>();
  for (const step of moments.keys())
    for (const name of [step.phase, ...(stopsAt(step.title) ? [`${step.phase}/${step.title}`] : [])])
      groups.set(name, [...(groups.get(name) ?? []), step]);
  const chosen = [...groups].flatMap(([name, steps]) => {
    const changing = steps.filter((step) => moments.get(step)?.isChange);
    const step = changing[Math.floor((changing.length - 1) / 2)] ?? steps[0];
    return step ? [{ name, step, isIdle: changing.length === 0 && !name.includes('/') }] : [];
  });
  const states = new Set(chosen.flatMap(({ step, isIdle }) => (isIdle ? [] : [moments.get(step)?.changesSoFar])));
  return chosen.flatMap(({ name, step, isIdle }) => {
    const state = moments.get(step)?.changesSoFar;
    if (isIdle && states.has(state)) return [];
    states.add(state);
    return (['kill', 'lose'] as const).map((by) => ({ name: `${by}@${name}`, by, at: { title: step.title, nth: step.nth } }));
  });
}
