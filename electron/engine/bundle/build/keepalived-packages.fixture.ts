import { createHash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import type { ImagePackage } from '../../../../shared/catalog/keepalived-image.ts';
import { tarStream } from '../../util/tar.ts';
import { keepalivedLayer } from './keepalived-layer.ts';

const digestOf = (content: Buffer) => `sha256:${createHash('sha256').update(content).digest('hex')}`;

/** An .xz file with uncompressed LZMA2 chunks and without checksums. */
function buildXz(content: Buffer): Buffer {
  const chunks: Buffer[] = [];
  for (let at = 0; at < content.length; at += 65_536) {
    const part = content.subarray(at, at + 65_536);
    chunks.push(Buffer.from([1, (part.length - 1) >> 8, (part.length - 1) & 255]), part);
  }
  const block = Buffer.concat([withCrc(Buffer.from('0200210116000000', 'hex')), ...chunks, Buffer.from([0])]);
  const index = withCrc(padded(Buffer.from([0, 1, ...varint(block.length), ...varint(content.length)])));
  const flags = Buffer.alloc(2);
  const footer = Buffer.concat([uint32(index.length / 4 - 1), flags]);
  const magic = Buffer.from('fd377a585a00', 'hex');
  return Buffer.concat([magic, withCrc(flags), padded(block), index, uint32(crc32(footer)), footer, Buffer.from('YZ')]);
}

const uint32 = (value: number): Buffer => Buffer.from([0, 8, 16, 24].map((bits) => (value >>> bits) & 255));
const withCrc = (bytes: Buffer): Buffer => Buffer.concat([bytes, uint32(crc32(bytes))]);
const padded = (bytes: Buffer): Buffer => Buffer.concat([bytes, Buffer.alloc((4 - (bytes.length % 4)) % 4)]);
const varint = (value: number): number[] => (value < 128 ? [value] : [(value & 127) | 128, ...varint(value >>> 7)]);

const member = (name: string, content: Buffer): Buffer =>
  Buffer.concat([
    Buffer.from(
      `${name.padEnd(16)}${'0'.padEnd(12)}${'0'.padEnd(6)}${'0'.padEnd(6)}${'100644'.padEnd(8)}${String(content.length).padEnd(10)}\`\n`,
    ),
    content,
    Buffer.alloc(content.length % 2, '\n'),
  ]);

/** A Debian package with these files. */
export async function buildDeb(files: Readonly<Record<string, string>>): Promise<Buffer> {
  const entries = Object.entries(files).map(([name, text]) => ({
    name: `./${name}`,
    size: Buffer.byteLength(text),
    async *open() {
      yield await Promise.resolve(Buffer.from(text));
    },
  }));
  const tar: Buffer[] = [];
  for await (const chunk of tarStream(entries)) tar.push(chunk);
  const data = buildXz(Buffer.concat(tar));
  return Buffer.concat([Buffer.from('!<arch>\n'), member('debian-binary', Buffer.from('2.0\n')), member('data.tar.xz', data)]);
}

/** Minimal packages, with matching catalogue data to replace `keepalivedImage`. */
async function smallPackages() {
  const debs = new Map<string, Buffer>();
  const contentsFor = async (arch: string) => {
    const packages: ImagePackage[] = [];
    const layerFiles = new Map<string, Buffer>();
    for (const path of ['usr/sbin/keepalived', 'usr/bin/curl', 'bin/busybox']) {
      const name = path.slice(path.lastIndexOf('/') + 1);
      const deb = await buildDeb({ [path]: `${name} for ${arch}`, [`usr/share/doc/${name}/README`]: 'not taken' });
      const poolPath = `debian/pool/main/${name}_1_${arch}.deb`;
      debs.set(`/${poolPath}`, deb);
      layerFiles.set(path, Buffer.from(`${name} for ${arch}`));
      packages.push({ name, version: '1', path: poolPath, digest: digestOf(deb), size: deb.length, files: { [path]: path } });
    }
    return { layer: digestOf(keepalivedLayer(layerFiles)), packages };
  };
  const contents = { amd64: await contentsFor('amd64'), arm64: await contentsFor('arm64') };
  return { debs, image: { version: '2.2.7', snapshot: '20261130T000000Z', contents } };
}

export const smallKeepalived = await smallPackages();
