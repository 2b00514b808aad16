import type { Arguments } from '../arguments.ts';
import type { Console } from '../console.ts';
import { jsonProgress } from './json.ts';
import { lineProgress } from './lines.ts';
import { liveProgress } from './live.ts';
import type { Progress } from './progress.ts';

/** Chooses JSON if it was requested, a redrawn view on a terminal, and plain lines otherwise. */
export function openProgress({ json }: Arguments, { language, print }: Console, hide: (text: string) => string): Progress {
  if (json) return jsonProgress(print, hide);
  return process.stdout.isTTY ? liveProgress(process.stdout, language) : lineProgress(print, language);
}
