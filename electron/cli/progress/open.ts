import type { Arguments } from '../arguments.ts';
import type { Console } from '../console.ts';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { escapeControlCharacters } from '../json-lines.ts';
import { lineProgress } from './lines.ts';
import { liveProgress } from './live.ts';
import type { Progress } from './progress.ts';

/** Prints every event as JSON on its own line. */
const jsonProgress = (write: (text: string) => void, maskSecrets: (text: string) => string): Progress => ({
  note: (line) => write(`${escapeControlCharacters(JSON.stringify({ type: 'note', line: maskSecrets(line) }))}\n`),
  event: (event: RunEvent) => write(`${escapeControlCharacters(JSON.stringify(event))}\n`),
  end: () => undefined,
});

/** Chooses JSON if it was requested, a redrawn view on a terminal, and plain lines otherwise. */
export function openProgress({ json }: Arguments, { language, print }: Console, maskSecrets: (text: string) => string): Progress {
  if (json) return jsonProgress(print, maskSecrets);
  return process.stdout.isTTY ? liveProgress(process.stdout, language) : lineProgress(print, language);
}
