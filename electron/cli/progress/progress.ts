import type { RunEvent } from '../../../shared/operations/run/event.ts';

/** Shows the progress of a run. */
export interface Progress {
  /** Prints a line that is not an event, such as a message before the run. */
  readonly note: (line: string) => void;
  readonly event: (event: RunEvent) => void;
  /** Restores the terminal. */
  readonly end: () => void;
}

/** A duration in a short form: 4.2 s, 1:05. */
export function seconds(ms: number): string {
  if (ms < 60_000) return `${(ms / 1000).toFixed(1)} s`;
  const whole = Math.round(ms / 1000);
  return `${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, '0')}`;
}
