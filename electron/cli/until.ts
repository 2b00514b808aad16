import { invalidValueError } from './arguments.ts';
import { nextTimeOfDay } from '../../shared/model/time-of-day.ts';

/** Parses `--until` into the next occurrence of that local time. */
export function parseUntil(time: string | undefined, now = new Date()): Date | undefined {
  if (time === undefined) return undefined;
  const until = nextTimeOfDay(time, now);
  if (until === undefined) throw invalidValueError(`--until ${time}`, { en: 'a time such as 02:00', zh: '02:00 这样的时间' });
  return until;
}
