import { createHash, randomBytes } from 'node:crypto';
import { mkdtemp, open, readFile, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { decryptChunks, DecryptionError, sealedChunkSize, type SealedFile, SealedWriter } from './sealed-file.ts';
import { SnapshotChecksums } from './snapshot-checksums.ts';
import { verifyBackupFile } from './save-snapshot.ts';

const sha256 = (content: Buffer): Buffer => createHash('sha256').update(content).digest();

let dir: string;
beforeEach(async () => (dir = await mkdtemp(join(tmpdir(), 'barque-sealed-'))));
afterEach(() => rm(dir, { recursive: true }));

const key = randomBytes(32);
const describeFile = (content: Buffer): SealedFile => ({
  path: join(dir, 'snapshot.sealed'),
  key,
  digest: `sha256:${sha256(content).toString('hex')}`,
  size: content.length,
});

/** Writes at most this many chunks; returns what the file contained already. */
async function write(file: SealedFile, content: Buffer, chunks = Infinity): Promise<Buffer> {
  const existing: Buffer[] = [];
  const writer = await SealedWriter.open(file, (chunk) => existing.push(chunk));
  for (let n = 0; !writer.complete && n < chunks; n++)
    await writer.write(content.subarray(writer.written, writer.written + sealedChunkSize));
  await writer.close();
  return Buffer.concat(existing);
}
const read = async (file: SealedFile): Promise<Buffer> => {
  const chunks: Buffer[] = [];
  for await (const chunk of decryptChunks(file)) chunks.push(chunk);
  return Buffer.concat(chunks);
};

describe('an encrypted backup file', () => {
  test.each([1, sealedChunkSize, 2 * sealedChunkSize + 77])(
    'of %i bytes decrypts to its content, has mode 0600 and contains no plaintext',
    async (size) => {
      const content = Buffer.alloc(size, 'secret');
      const file = describeFile(content);
      await write(file, content);
      expect((await read(file)).equals(content)).toBe(true);
      expect((await readFile(file.path)).includes('secret')).toBe(false);
      expect((await stat(file.path)).mode & 0o777).toBe(0o600);
    },
  );

  test('resumes writing after its last complete chunk, and starts over for different content', async () => {
    const content = randomBytes(3 * sealedChunkSize + 5);
    const file = describeFile(content);
    await write(file, content, 2);
    await truncate(file.path, (await stat(file.path)).size - 1);
    expect((await write(file, content)).equals(content.subarray(0, sealedChunkSize))).toBe(true);
    expect((await read(file)).equals(content)).toBe(true);

    const other = randomBytes(2 * sealedChunkSize);
    expect(await write(describeFile(other), other)).toHaveLength(0);
    expect((await read(describeFile(other))).equals(other)).toBe(true);
  });

  test('fails to decrypt if it was changed, truncated or reordered, or with another key', async () => {
    const content = randomBytes(2 * sealedChunkSize + 5);
    const file = describeFile(content);
    await write(file, content);
    const written = await readFile(file.path);
    const chunk = (written.length - 5 - 28) / 2;
    const flipped = Buffer.from(written);
    flipped[100] = (flipped[100] ?? 0) ^ 1;
    const swapped = Buffer.concat([written.subarray(chunk, 2 * chunk), written.subarray(0, chunk), written.subarray(2 * chunk)]);
    for (const changed of [flipped, swapped, written.subarray(0, 2 * chunk), written.subarray(0, 50)]) {
      await writeFile(file.path, changed);
      await expect(read(file)).rejects.toThrow(DecryptionError);
    }
    await writeFile(file.path, written);
    await expect(read({ ...file, key: randomBytes(32) })).rejects.toThrow(DecryptionError);
    expect((await read(file)).equals(content)).toBe(true);
  });
});

test('a snapshot is accepted if its digest and its trailing hash match', () => {
  const body = randomBytes(1000);
  const isValid = (content: Buffer, chunks: readonly number[]) => {
    const sums = new SnapshotChecksums(content.length);
    let at = 0;
    for (const size of [...chunks, content.length]) sums.add(content.subarray(at, (at += size)));
    return sums.matches(`sha256:${sha256(content).toString('hex')}`);
  };
  const snapshot = Buffer.concat([body, sha256(body)]);
  expect([[], [1], [999, 2], [1000], [1010, 10]].map((chunks) => isValid(snapshot, chunks))).toEqual(Array(5).fill(true));
  // it equals the host's file, but not what etcd wrote
  expect(isValid(Buffer.concat([body, sha256(snapshot)]), [])).toBe(false);
});

test('a short write to a backup file is continued', async () => {
  const content = randomBytes(1000);
  const file = describeFile(content);
  const handle = await open(file.path, 'w');
  const handles = Object.getPrototypeOf(handle) as { write: (...args: unknown[]) => unknown };
  await handle.close();
  const realWrite = handles.write;
  const short = vi.spyOn(handles, 'write').mockImplementationOnce(function (this: unknown, bytes, offset, _length, position) {
    return realWrite.call(this, bytes, offset, 100, position);
  });
  onTestFinished(() => short.mockRestore());
  await write(file, content);
  expect(await read(file)).toEqual(content);
});

test('a backup that fails verification after writing is rejected and deleted', async () => {
  const body = randomBytes(sealedChunkSize + 100);
  const content = Buffer.concat([body, sha256(body)]);
  const [file, { signal }] = [describeFile(content), new AbortController()];
  await write(file, content);
  expect(await verifyBackupFile(file, signal)).toEqual([]);
  await truncate(file.path, sealedChunkSize);
  await expect(verifyBackupFile(file, signal)).rejects.toMatchObject({ problems: [{ code: 'backup.unreadable' }] });
  await expect(stat(file.path)).rejects.toThrow('ENOENT');
});
