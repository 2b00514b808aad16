import assert from 'node:assert/strict';
import { join } from 'node:path';

/** The module for `node --import` that makes a process print its usage. */
export const reportUsage = join(import.meta.dirname, 'report-usage.mjs');

export interface Usage {
  readonly processorSeconds: number;
  readonly peakMiB: number;
}

export function readUsage(stderr: string): Usage {
  const [, seconds, peak] = /^used (\S+) s and (\S+) MiB$/m.exec(stderr) ?? assert.fail(`no usage in: ${stderr.slice(-600)}`);
  return { processorSeconds: Number(seconds), peakMiB: Number(peak) };
}
