import { appendFile, mkdir, mkdtemp, rename, rm, utimes } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { openLog } from '../../electron/engine/cluster/logs.ts';
import { type Node, openNode } from '../../electron/engine/node/node.ts';
import { logLimits } from '../../shared/cluster/diagnostics/log-source.ts';
import { shellTransport } from './shell-transport.ts';

const { signal } = new AbortController();

describe.skipIf(process.getuid?.() !== 0)('a container’s log, read by the real helper (needs root)', () => {
  let root: string;
  let node: Node;
  let seconds = 1000;
  const transport = shellTransport('sh');
  const pathOf = (file: string) => join(root, 'pods', 'shop_web_1-2', 'app', file);
  beforeEach(async () => {
    root = await mkdtemp(join(tmpdir(), 'barque-logs-'));
    await mkdir(pathOf(''), { recursive: true });
    node = openNode(transport, { state: join(root, 'state'), run: join(root, 'run') });
  });
  afterEach(async () => {
    node.close();
    await transport.close();
    await rm(root, { recursive: true, force: true });
  });

  const time = '2026-01-01T00:00:00Z';
  async function write(file: string, text: string): Promise<void> {
    await appendFile(pathOf(file), text);
    await utimes(pathOf(file), ++seconds, seconds);
  }
  const log = (file: string, ...lines: string[]) => write(file, lines.map((line) => `${time} stdout F ${line}\n`).join(''));
  function open(tail: number, previous = false) {
    const location = { layout: node.layout, directory: join(root, 'pods'), isStacked: true };
    const next = openLog(location, { namespace: 'shop', pod: 'web', container: 'app', previous }, tail);
    return async () => (await next(node, signal)).map((line) => line.slice(time.length + 1));
  }

  test('is followed without a lost or repeated line, across half a line, a restart and a rotation', async () => {
    await log('0.log', 'one', '二', 'three');
    const next = open(2);
    expect([await next(), await next()]).toEqual([['二', 'three'], []]);
    await write('0.log', `${time} stdout F fo`);
    expect(await next()).toEqual([]);
    await write('0.log', 'ur\n');
    await log('1.log', 'restarted');
    expect(await next()).toEqual(['four', 'restarted']);
    await rename(pathOf('1.log'), pathOf('1.log.20260101-000000'));
    await log('1.log', 'a longer line in a new file');
    expect(await next()).toEqual(['a longer line in a new file']);
    expect(await open(1, true)()).toEqual(['four']);
  });

  test('is read only up to the limit, from a whole line on', async () => {
    const line = 'x'.repeat(1000);
    await log('0.log', ...Array.from({ length: 3000 }, () => line), 'last');
    const lines = await open(logLimits.lines)();
    expect(new Set(lines)).toEqual(new Set([line, 'last']));
    expect(lines.length).toBeLessThan(logLimits.bytes / line.length);
  });

  test('is reported as missing, not as empty', async () => {
    await expect(open(1)()).rejects.toMatchObject({ problems: [{ code: 'logs.not-found' }] });
    await log('0.log', 'one');
    await expect(open(1, true)()).rejects.toMatchObject({ problems: [{ code: 'logs.no-previous' }] });
  });
});
