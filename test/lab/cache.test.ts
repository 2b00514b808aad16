import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { madeOnce, recipeKey } from './cache.ts';

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'barque-cache-'));
});
afterEach(async () => rm(directory, { recursive: true }));

describe('the cache key of a build recipe', () => {
  it('changes with each input and with the boundaries between inputs', () => {
    const keys = [recipeKey('a', 'b'), recipeKey('a', 'c'), recipeKey('ab'), recipeKey('ab', '')];
    expect(new Set(keys).size).toBe(keys.length);
    expect(recipeKey('a', 'b')).toBe(keys[0]);
  });
});

describe('a cached directory', () => {
  it('is created once for simultaneous requests', async () => {
    const path = join(directory, 'made');
    let builds = 0;
    const build = async (work: string): Promise<void> => writeFile(join(work, 'count'), String(++builds));
    expect(await Promise.all([1, 2, 3].map(() => madeOnce(path, build)))).toEqual([path, path, path]);
    expect(await readFile(join(path, 'count'), 'utf8')).toBe('1');
  });

  it('does not exist after a failed build, and the next build starts with an empty directory', async () => {
    const path = join(directory, 'made');
    const failing = async (work: string): Promise<void> => {
      await writeFile(join(work, 'half'), '');
      throw new Error('out of flour');
    };
    await expect(madeOnce(path, failing)).rejects.toThrow('out of flour');
    expect(existsSync(path)).toBe(false);
    await madeOnce(path, async (work) => writeFile(join(work, 'whole'), ''));
    expect(existsSync(join(path, 'half'))).toBe(false);
  });
});
