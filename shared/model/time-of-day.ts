/** The next occurrence of a local time such as `02:00`; undefined if the text is no such time. */
export function nextTimeOfDay(time: string, now: Date): Date | undefined {
  const [, hours, minutes] = /^([01]?\d|2[0-3]):([0-5]\d)$/.exec(time) ?? [];
  if (hours === undefined) return undefined;
  const inDays = (days: number) =>
    new Date(now.getFullYear(), now.getMonth(), now.getDate() + days, Number(hours), Number(minutes));
  return inDays(0) > now ? inDays(0) : inDays(1);
}
