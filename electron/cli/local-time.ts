import { formatLocalTime, formatTimeZone } from '../../shared/reports/local-time.ts';

/** A time in this machine's zone, such as `2026-03-01 16:00 UTC+08:00`. @param at in ms since the epoch */
export function formatTime(at: number): string {
  const zone = { at, offset: -new Date(at).getTimezoneOffset() };
  return `${formatLocalTime(at, zone)} ${formatTimeZone(zone)}`;
}

/** An age as kubectl prints it: 45s, 12m, 5h, 3d. */
export function formatAge(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  if (seconds < 60) return `${seconds}s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)}m`;
  return seconds < 2 * 86_400 ? `${Math.floor(seconds / 3600)}h` : `${Math.floor(seconds / 86_400)}d`;
}
