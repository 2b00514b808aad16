import { createHash, randomBytes } from 'node:crypto';
import { mkdtemp, open, readFile, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { contentOf, Damaged, pieceSize, type SealedFile, SealedWriter } from './sealed-file.ts';
import { SnapshotSums } from './snapshot-sums.ts';
import { readBack } from './keep-snapshot.ts';

const sha256 = (content: Buffer): Buffer => createHash('sha256').update(content).digest();

let dir: string;
beforeEach(async () => (dir = await mkdtemp(join(tmpdir(), 'barque-sealed-'))));
afterEach(() => rm(dir, { recursive: true }));

const key = randomBytes(32);
const fileOf = (content: Buffer): SealedFile => ({
  path: join(dir, 'snapshot.sealed'),
  key,
  digest: `sha256:${sha256(content).toString('hex')}`,
  size: content.length,
});

/** Writes until there are that many pieces; returns what the file contained already. */
async function write(file: SealedFile, content: Buffer, pieces = Infinity): Promise<Buffer> {
  const kept: Buffer[] = [];
  const writer = await SealedWriter.open(file, (piece) => kept.push(piece));
  for (let n = 0; !writer.complete && n < pieces; n++)
    await writer.write(content.subarray(writer.written, writer.written + pieceSize));
  await writer.close();
  return Buffer.concat(kept);
}
const read = async (file: SealedFile): Promise<Buffer> => {
  const pieces: Buffer[] = [];
  for await (const piece of contentOf(file)) pieces.push(piece);
  return Buffer.concat(pieces);
};

describe('a sealed file', () => {
  test.each([1, pieceSize, 2 * pieceSize + 77])(
    'of %i bytes holds what was written, for its owner alone, and shows none of it',
    async (size) => {
      const content = Buffer.alloc(size, 'secret');
      const file = fileOf(content);
      await write(file, content);
      expect((await read(file)).equals(content)).toBe(true);
      expect((await readFile(file.path)).includes('secret')).toBe(false);
      expect((await stat(file.path)).mode & 0o777).toBe(0o600);
    },
  );

  test('is continued after its last whole piece, and started again for other content', async () => {
    const content = randomBytes(3 * pieceSize + 5);
    const file = fileOf(content);
    await write(file, content, 2);
    await truncate(file.path, (await stat(file.path)).size - 1);
    expect((await write(file, content)).equals(content.subarray(0, pieceSize))).toBe(true);
    expect((await read(file)).equals(content)).toBe(true);

    const other = randomBytes(2 * pieceSize);
    expect(await write(fileOf(other), other)).toHaveLength(0);
    expect((await read(fileOf(other))).equals(other)).toBe(true);
  });

  test('that was changed, truncated or rearranged does not open, nor with another key', async () => {
    const content = randomBytes(2 * pieceSize + 5);
    const file = fileOf(content);
    await write(file, content);
    const written = await readFile(file.path);
    const piece = (written.length - 5 - 28) / 2;
    const flipped = Buffer.from(written);
    flipped[100] = (flipped[100] ?? 0) ^ 1;
    const swapped = Buffer.concat([written.subarray(piece, 2 * piece), written.subarray(0, piece), written.subarray(2 * piece)]);
    for (const changed of [flipped, swapped, written.subarray(0, 2 * piece), written.subarray(0, 50)]) {
      await writeFile(file.path, changed);
      await expect(read(file)).rejects.toThrow(Damaged);
    }
    await writeFile(file.path, written);
    await expect(read({ ...file, key: randomBytes(32) })).rejects.toThrow(Damaged);
    expect((await read(file)).equals(content)).toBe(true);
  });
});

test('a snapshot is accepted if its digest and the hash at its end are right', () => {
  const body = randomBytes(1000);
  const fits = (content: Buffer, pieces: readonly number[]) => {
    const sums = new SnapshotSums(content.length);
    let at = 0;
    for (const size of [...pieces, content.length]) sums.add(content.subarray(at, (at += size)));
    return sums.fit(`sha256:${sha256(content).toString('hex')}`);
  };
  const snapshot = Buffer.concat([body, sha256(body)]);
  expect([[], [1], [999, 2], [1000], [1010, 10]].map((pieces) => fits(snapshot, pieces))).toEqual(Array(5).fill(true));
  // it equals the host's file, but not what etcd wrote
  expect(fits(Buffer.concat([body, sha256(snapshot)]), [])).toBe(false);
});

test('a write that the disk takes only in part is continued', async () => {
  const content = randomBytes(1000);
  const file = fileOf(content);
  const handle = await open(file.path, 'w');
  const handles = Object.getPrototypeOf(handle) as { write: (...args: unknown[]) => unknown };
  await handle.close();
  const whole = handles.write;
  const short = vi.spyOn(handles, 'write').mockImplementationOnce(function (this: unknown, bytes, offset, _length, position) {
    return whole.call(this, bytes, offset, 100, position);
  });
  onTestFinished(() => short.mockRestore());
  await write(file, content);
  expect(await read(file)).toEqual(content);
});

test('a backup that is not on the disk as it was written does not count, and is deleted', async () => {
  const body = randomBytes(pieceSize + 100);
  const content = Buffer.concat([body, sha256(body)]);
  const [file, { signal }] = [fileOf(content), new AbortController()];
  await write(file, content);
  expect(await readBack(file, signal)).toEqual([]);
  await truncate(file.path, pieceSize);
  await expect(readBack(file, signal)).rejects.toMatchObject({ problems: [{ code: 'backup.unreadable' }] });
  await expect(stat(file.path)).rejects.toThrow('ENOENT');
});
