import type { RunEvent } from '../../../shared/operations/run/event.ts';

/** Shows the progress of a run. */
export interface Progress {
  /** Prints a line that is not an event, such as a message before the run. */
  readonly note: (line: string) => void;
  readonly event: (event: RunEvent) => void;
  /** Restores the terminal. */
  readonly end: () => void;
}

/** Formats a duration compactly: 4.2 s, 1:05. */
export function formatElapsed(ms: number): string {
  if (ms < 60_000) return `${(ms / 1000).toFixed(1)} s`;
  const totalSeconds = Math.round(ms / 1000);
  return `${Math.floor(totalSeconds / 60)}:${String(totalSeconds % 60).padStart(2, '0')}`;
}
