import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readChecksums } from './checksums.ts';

const sum = '0c9a'.repeat(16);
const upper = sum.toUpperCase();

async function read(bytes: Buffer): Promise<string[]> {
  const dir = await mkdtemp(join(tmpdir(), 'barque-sums-'));
  onTestFinished(() => rm(dir, { recursive: true }));
  await writeFile(join(dir, 'sums'), bytes);
  return [...(await readChecksums([join(dir, 'sums')]))];
}

it.each([
  ['sha256sum', `${sum} *blobs/${'f'.repeat(64)}\n`],
  ['BSD', `# kubelet\nSHA256 (kubelet) = ${sum}\n`],
  [
    'Get-FileHash',
    `\r\nAlgorithm       Hash   Path\r\n---------       ----   ----\r\nSHA256          ${upper}       D:\\下载\\kubelet\r\n`,
  ],
  ['Format-List', `Algorithm : SHA256\r\nHash      : ${upper}\r\nPath      : D:\\kubelet\r\n`],
  ['Export-Csv', `"Algorithm","Hash","Path"\r\n"SHA256","${upper}","D:\\kubelet"\r\n`],
  ['certutil', `SHA256 hash of file kubelet:\r\n${sum.replaceAll(/..(?!$)/g, '$& ')}\r\nCertUtil: done.\r\n`],
])('reads the output of %s in UTF-8 and UTF-16', async (_, text) => {
  const wide = Buffer.from(`\ufeff${text}`, 'utf16le');
  for (const bytes of [Buffer.from(text), Buffer.from(`\ufeff${text}`), wide, Buffer.from(wide).swap16()])
    expect(await read(bytes)).toEqual([`sha256:${sum}`]);
});

it.each([`SHA256  ${upper.slice(0, 50)}...  D:\\kubelet`, `SHA512  ${upper}${upper}  kubelet`, `# ${sum}  kubelet`])(
  'refuses a checksum file that contains only `%s`',
  async (text) => {
    await expect(read(Buffer.from(text))).rejects.toMatchObject({ problems: [{ code: 'build.file-unreadable' }] });
  },
);
