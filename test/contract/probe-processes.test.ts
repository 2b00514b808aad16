import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { toBatches } from '../../electron/engine/node/batch.ts';
import { FrameReader } from '../../electron/engine/node/frames.ts';
import { helperText } from '../../electron/engine/node/helper-text.ts';
import type { NodeRequest } from '../../electron/engine/node/request.ts';
import { requestLine } from '../../electron/engine/node/tokens.ts';
import { read, run } from '../../electron/engine/node/verbs.ts';

// In a PID namespace of its own, the last PID is the number of processes that were started.
const isolated = ['--pid', '--fork'];
const canCount = spawnSync('unshare', [...isolated, 'true']).status === 0;

describe.skipIf(!canCount)('the processes that the node helper starts (needs root)', () => {
  const directory = mkdtempSync(join(tmpdir(), 'barque-processes-'));
  afterAll(() => rmSync(directory, { recursive: true }));
  const helper = join(directory, 'helper');
  writeFileSync(helper, helperText());

  function countProcesses(requests: readonly NodeRequest<unknown>[]): number {
    const sent = toBatches(requests);
    const lines = sent.map(({ verb, args, lines: more = '' }, id) => requestLine(id, verb, args) + more);
    const input = `${directory} ${directory} /usr/bin:/bin\n${lines.join('')}`;
    // counted after the helper's exit: within a request, the two sides of its pipeline start in any order
    const { stdout, stderr } = spawnSync('unshare', [...isolated, 'sh', '-c', 'sh "$0"; true & echo $! >&2', helper], { input });
    const frames = new FrameReader().push(stdout.subarray(stdout.indexOf('\n') + 1));
    expect(frames.map(({ status }) => status)).toEqual(sent.map(() => 0));
    return Number(stderr.toString());
  }

  it.each([
    ['a file', read(helper, 10), 1],
    ['a command', run(5, ['true']), 2],
  ] as const)('for %s in a batch', (_, request, processes) => {
    const costOf = (length: number) => countProcesses(Array.from({ length }, () => request));
    expect((costOf(12) - costOf(2)) / 10).toBe(processes);
  });
});
