import { execFileSync, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { buildZip, streamZip } from './zip.ts';

const signal = new AbortController().signal;
const files = [
  { path: 'README.zh.md', content: Buffer.from('# 集群 demo 的导出内容\n') },
  { path: 'kubeadm/m1/etc/kubernetes/pki/ca.crt', content: Buffer.from('certificate\n'.repeat(500)) },
  { path: 'empty', content: Buffer.alloc(0) },
];
const has7z = spawnSync('7z', ['i']).status === 0;

/** Writes an archive to disk for 7-Zip. */
async function archive(passphrase?: string): Promise<{ directory: string; path: string }> {
  const directory = mkdtempSync(join(tmpdir(), 'barque-zip-'));
  const path = join(directory, 'demo.zip');
  writeFileSync(path, await buildZip(files, passphrase, signal));
  return { directory, path };
}
const sevenZip = (args: readonly string[]) => execFileSync('7z', args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });

describe('an archive', () => {
  test('is reproducible and compressed', async () => {
    const [one, two] = [await buildZip(files, undefined, signal), await buildZip(files, undefined, signal)];
    expect(Buffer.from(one).equals(Buffer.from(two))).toBe(true);
    expect(one.length).toBeLessThan(1500);
  });

  test('with a passphrase has no readable content, and different bytes each time', async () => {
    const plain = [{ path: 'ca.key', content: Buffer.from('not compressible: 0123456789') }];
    const [one, two] = [await buildZip(plain, 'secret', signal), await buildZip(plain, 'secret', signal)];
    expect(Buffer.from(one).includes('0123456789')).toBe(false);
    expect(Buffer.from(one).equals(Buffer.from(two))).toBe(false);
  });

  test('reads a streamed file no faster than it is read itself', async () => {
    let [read, written, lead] = [0, 0, 0];
    async function* content(): AsyncGenerator<Uint8Array> {
      for (; read < 8_000_000; read += 50_000) yield await Promise.resolve(randomBytes(50_000));
    }
    for await (const chunk of streamZip([{ path: 'large', content: content() }], undefined, signal)) {
      lead = Math.max(lead, read - written);
      written += chunk.length;
    }
    expect(written).toBeGreaterThan(8_000_000);
    expect(lead).toBeLessThan(3_000_000);
  });

  test('fails with the error of a streamed file', async () => {
    const failure = new Error('unreadable');
    async function* content(): AsyncGenerator<Uint8Array> {
      yield Buffer.from('the beginning');
      await Promise.reject(failure);
    }
    await expect(buildZip([{ path: 'damaged', content: content() }], undefined, signal)).rejects.toBe(failure);
  });

  test('is not built after cancellation', async () => {
    await expect(buildZip(files, undefined, AbortSignal.abort())).rejects.toThrow('aborted');
  });
});

describe.skipIf(!has7z)('an archive in 7-Zip (needs 7z)', () => {
  test('is unpacked with files that only their owner can read', async () => {
    const { directory, path } = await archive();
    sevenZip(['x', `-o${join(directory, 'out')}`, path]);
    for (const { path: name, content } of files) {
      const out = join(directory, 'out', name);
      expect(readFileSync(out).equals(content), name).toBe(true);
      expect(statSync(out).mode & 0o777, name).toBe(0o600);
    }
  });

  test('is opened with its passphrase and encrypted with AES-256', async () => {
    const { directory, path } = await archive('pass é 口令');
    expect(sevenZip(['l', '-slt', path])).toMatch(/Method = AES-256/);
    sevenZip(['x', '-ppass é 口令', `-o${join(directory, 'out')}`, path]);
    for (const { path: name, content } of files)
      expect(readFileSync(join(directory, 'out', name)).equals(content), name).toBe(true);
  });

  test('is not opened with another passphrase', async () => {
    const { directory, path } = await archive('right');
    expect(() => sevenZip(['x', '-pwrong', `-o${join(directory, 'out')}`, path])).toThrow();
  });
});
