import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { asciiControls } from '../json-lines.ts';
import type { Progress } from './progress.ts';

/** Prints every event as JSON on its own line. */
export const jsonProgress = (write: (text: string) => void, hide: (text: string) => string): Progress => ({
  note: (line) => write(`${asciiControls(JSON.stringify({ type: 'note', line: hide(line) }))}\n`),
  event: (event: RunEvent) => write(`${asciiControls(JSON.stringify(event))}\n`),
  end: () => undefined,
});
