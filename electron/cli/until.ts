import { invalidValueError } from './arguments.ts';

/** Parses `--until` into the next occurrence of that local time. */
export function parseUntil(time: string | undefined, now = new Date()): Date | undefined {
  if (time === undefined) return undefined;
  const [, hours, minutes] = /^([01]?\d|2[0-3]):([0-5]\d)$/.exec(time) ?? [];
  if (hours === undefined) throw invalidValueError(`--until ${time}`, { en: 'a time such as 02:00', zh: '02:00 这样的时间' });
  const inDays = (days: number) =>
    new Date(now.getFullYear(), now.getMonth(), now.getDate() + days, Number(hours), Number(minutes));
  return inDays(0) > now ? inDays(0) : inDays(1);
}
