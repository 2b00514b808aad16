import type { RunEvent } from '../../shared/operations/run/event.ts';
import { type Sample, sum } from './critical-path.ts';
import { row, seconds, table } from './figures.ts';

/** A host is busy if it uses this share of one processor. A master of an idle cluster uses about a tenth. */
export const busyShare = 0.35;

/** The time that a run has spent on one thing. With parallel steps, each gets an equal share. */
export interface Activity {
  /** The kind of step, and the last resource or condition that it reported. */
  readonly what: string;
  readonly seconds: number;
  /** The part of it in which no host was busy. */
  readonly idle: number;
}

const outsideSteps = 'outside the steps: connect, observe, plan, record';

/** Removes what differs between hosts, so that the same work on all of them adds up. */
const generalize = (text: string, hosts: readonly string[]): string =>
  (text.split('\n')[0] ?? '')
    .replaceAll(/(https:\/\/)?\d+(\.\d+){3}(:\d+)?/g, 'HOST')
    .replaceAll(/[a-z0-9]+/g, (word) => (hosts.includes(word) ? 'HOST' : word))
    .replace(/(-[a-z0-9]{8,10})?-[b-df-hj-np-tv-z2-9]{5}\b/, '')
    .slice(0, 70);

/**
 * Divides a run's time among its activities, the longest idle time first.
 * @param startedAt when the samples began, in ms since the epoch
 */
export function listActivities(samples: readonly Sample[], events: readonly RunEvent[], startedAt: number): Activity[] {
  const hosts = Object.keys(samples[0]?.used ?? {});
  const running = new Map<string, string>();
  const totals = new Map<string, Activity>();
  const pending = events.toReversed();
  for (const [index, end] of samples.entries()) {
    const start = samples[index - 1];
    if (start === undefined) continue;
    const middle = startedAt + (start.at + end.at) * 500;
    for (let event = pending.at(-1); event && event.at <= middle; pending.pop(), event = pending.at(-1)) {
      if (!('step' in event)) continue;
      const [kind = ''] = event.step.split('/');
      if (event.type === 'step-finished') running.delete(event.step);
      else if (event.type === 'step-started' || event.type === 'resource-changed') running.set(event.step, kind);
      else if ('what' in event) running.set(event.step, `${kind}: ${generalize(event.what, hosts)}`);
    }
    const length = end.at - start.at;
    const isIdle = hosts.every((host) => (end.used[host] ?? 0) - (start.used[host] ?? 0) < busyShare * length);
    const current = running.size === 0 ? [outsideSteps] : [...running.values()];
    const share = length / current.length;
    for (const what of current) {
      const total = totals.get(what) ?? { seconds: 0, idle: 0 };
      totals.set(what, { what, seconds: total.seconds + share, idle: total.idle + (isIdle ? share : 0) });
    }
  }
  return [...totals.values()].sort((a, b) => b.idle - a.idle || b.seconds - a.seconds);
}

export const totalIdle = (activities: readonly Activity[]): number => sum(activities.map(({ idle }) => idle));

/** The activities that took a second or more. */
export function formatActivities(activities: readonly Activity[]): string {
  const line = (what: string, some: readonly Activity[]) =>
    row(what, seconds(sum(some.map((one) => one.seconds))), seconds(totalIdle(some)));
  const short = activities.filter((one) => one.seconds < 1);
  return table([
    row('', 'took', 'no host busy'),
    ...activities.filter((one) => !short.includes(one)).map((one) => line(one.what, [one])),
    line('the rest', short),
    line('all', activities),
  ]);
}
