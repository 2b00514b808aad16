import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { cacheNameOf, compileWithCache } from './code-cache.ts';

function newProgram() {
  const folder = mkdtempSync(join(tmpdir(), 'barque-code-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [file, cache] = [join(folder, 'program.js'), join(folder, 'code', 'status')];
  writeFileSync(file, '(() => "一")()');
  const start = (hasSucceeded = true, cacheFile = cache) => {
    const { script, isFromCache, save } = compileWithCache(file, cacheFile);
    const result: unknown = script.runInThisContext();
    save(hasSucceeded);
    return { result, isFromCache };
  };
  return { file, cache, start };
}

test('the second start uses the code of the first', () => {
  const { start } = newProgram();
  expect([start(), start()]).toEqual([
    { result: '一', isFromCache: false },
    { result: '一', isFromCache: true },
  ]);
});

test('another program of the same length does not run the old code', () => {
  const { file, start } = newProgram();
  start();
  writeFileSync(file, '(() => "二")()');
  expect([start(), start().isFromCache]).toEqual([{ result: '二', isFromCache: false }, true]);
});

test.each([
  ['empty', () => Buffer.alloc(0)],
  ['cut short', (content: Buffer) => content.subarray(0, -8)],
  ['changed in one byte', (content: Buffer) => content.with(-9, ~(content.at(-9) ?? 0))],
])('a cache that is %s is replaced', (_, damage) => {
  const { cache, start } = newProgram();
  start();
  writeFileSync(cache, damage(readFileSync(cache)));
  expect([start(), start().isFromCache]).toEqual([{ result: '一', isFromCache: false }, true]);
});

test('the code of a command that failed is kept only until it succeeds', () => {
  const { file, cache, start } = newProgram();
  const isWrittenAfter = (hasSucceeded: boolean): boolean => {
    const { save } = compileWithCache(file, cache);
    const before = readFileSync(cache);
    rmSync(cache);
    save(hasSucceeded);
    if (existsSync(cache)) return true;
    writeFileSync(cache, before);
    return false;
  };
  start(false);
  expect([false, true, true, false].map(isWrittenAfter)).toEqual([false, true, false, false]);
});

test('a folder that cannot be written stops nothing', () => {
  const { file, start } = newProgram();
  expect(start(true, join(file, 'status'))).toEqual({ result: '一', isFromCache: false });
});

test.each([
  [['status', '-w', 'prod'], 'barque-status'],
  [['app', 'update', 'shop'], 'barque-app-update'],
  [['explain', '../../x'], 'barque-explain'],
  [['--version'], 'barque'],
  [['status', '--help'], 'help'],
])('the cache of %j is %s', (argv, name) => {
  expect(cacheNameOf(argv)).toBe(name);
});
