import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { volumeWriter } from './volume-writer.ts';

test('removes leftover volumes of an earlier, larger bundle', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'barque-volumes-'));
  try {
    const written = async (bytes: number, split: number) => {
      const writer = volumeWriter(join(dir, 'site.barque'), split);
      await writer.write(Buffer.alloc(bytes));
      await writer.finish();
      return (await readdir(dir)).sort();
    };
    expect(await written(100, 30)).toHaveLength(4);
    expect(await written(100, 60)).toEqual(['site.barque.001', 'site.barque.002']);
  } finally {
    await rm(dir, { recursive: true });
  }
});
