import crypto, { type KeyObject } from 'node:crypto';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { Duplex, Readable } from 'node:stream';
import consumers from 'node:stream/consumers';
import { promisify } from 'node:util';
import zlib from 'node:zlib';
import { memoized } from '../../../electron/engine/util/memoized.ts';

// Importing this module replaces what Node does on other threads by synchronous work, and caches what OpenSSL is slow at.

/** A key that encodes itself once in each format. */
function withCachedExport(key: KeyObject): KeyObject {
  const encode = key.export.bind(key);
  const cached = memoized((options): unknown => Reflect.apply(encode, key, [JSON.parse(options)]));
  return Object.assign(key, { export: (options: object) => cached(JSON.stringify(options)) });
}

const { X509Certificate, createPrivateKey } = crypto;
const parseCertificate = memoized((bytes) => {
  const certificate = new X509Certificate(Buffer.from(bytes, 'latin1'));
  withCachedExport(certificate.publicKey);
  return certificate;
});
const parseKey = memoized((pem) => createPrivateKey(pem));
Object.assign(crypto, {
  X509Certificate: new Proxy(X509Certificate, {
    construct: (_, [input]: [string | Uint8Array]) => parseCertificate(Buffer.from(input).toString('latin1')),
  }),
  createPrivateKey: (input: Parameters<typeof createPrivateKey>[0]) =>
    typeof input === 'string' ? parseKey(input) : createPrivateKey(input),
});

interface KeyPair {
  readonly publicKey: KeyObject;
  readonly privateKey: KeyObject;
}

function newKeyPair(): KeyPair {
  const { publicKey, privateKey } = crypto.generateKeyPairSync('ec', { namedCurve: 'P-256' });
  return { publicKey: withCachedExport(publicKey), privateKey: withCachedExport(privateKey) };
}

/** Keys are made once. No key is used twice between two rewinds. */
const keys: KeyPair[] = [];
let usedKeys = 0;
const nextKey = (type: string): Promise<KeyPair> =>
  type === 'ec'
    ? Promise.resolve((keys[usedKeys++] ??= newKeyPair()))
    : Promise.resolve(crypto.generateKeyPairSync('rsa', { modulusLength: 2048 }));
Object.assign(crypto, { generateKeyPair: Object.assign(() => undefined, { [promisify.custom]: nextKey }) });

/** @returns a function that makes the keys from here on available again */
export function checkpointKeys(): () => void {
  const used = usedKeys;
  return () => void (usedKeys = used);
}

const promised =
  <A extends readonly unknown[], R>(work: (...args: A) => R) =>
  (...args: A): Promise<R> =>
    new Promise((resolve) => resolve(work(...args)));

const readInto = promised((fd: number, buffer: Buffer, offset: number, length: number, position: number | null) => ({
  buffer,
  bytesRead: fs.readSync(fd, buffer, offset, length, position),
}));

/** The methods of a `FileHandle` that Barque uses. */
function openFile(path: string, flags: string | number = 'r', mode?: number) {
  const fd = fs.openSync(path, flags, mode);
  let isOpen = true;
  const close = promised(() => {
    if (isOpen) fs.closeSync(fd);
    isOpen = false;
  });
  const writeFile = promised((data: string | Uint8Array) => fs.writeFileSync(fd, data));
  const skip = () => Promise.resolve();
  return {
    fd,
    close,
    [Symbol.asyncDispose]: close,
    writeFile,
    appendFile: writeFile,
    sync: skip,
    datasync: skip,
    read: readInto.bind(undefined, fd),
    write: promised((buffer: Buffer, offset?: number, length?: number, position?: number) => ({
      bytesWritten: fs.writeSync(fd, buffer, offset, length, position),
    })),
    readFile: promised((encoding?: 'utf8') => (encoding ? fs.readFileSync(fd, encoding) : fs.readFileSync(fd))),
    stat: promised(() => fs.fstatSync(fd)),
    chmod: promised((to: number) => fs.fchmodSync(fd, to)),
    truncate: promised((size: number) => fs.ftruncateSync(fd, size)),
    createReadStream: () => Readable.from([fs.readFileSync(fd)]).once('close', () => void close()),
  };
}

for (const name of Object.keys(fs.promises)) {
  const synchronous: unknown = Reflect.get(fs, `${name}Sync`);
  if (typeof synchronous === 'function')
    Reflect.set(
      fs.promises,
      name,
      promised((...args): unknown => Reflect.apply(synchronous, fs, args)),
    );
}
async function writeWhole(
  file: string | { readonly fd: number },
  data: string | Uint8Array | AsyncIterable<Uint8Array>,
  options?: fs.WriteFileOptions,
): Promise<void> {
  const content = typeof data === 'string' || data instanceof Uint8Array ? data : await concatenate(data);
  fs.writeFileSync(typeof file === 'string' ? file : file.fd, content, options);
}
Object.assign(fs.promises, { open: promised(openFile), writeFile: writeWhole });
Object.assign(fs, { read: Object.assign(fs.read.bind(fs), { [promisify.custom]: readInto }) });

async function concatenate(source: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of source) chunks.push(chunk);
  return Buffer.concat(chunks);
}
async function* gunzip(source: AsyncIterable<Uint8Array>): AsyncGenerator<Buffer> {
  yield zlib.gunzipSync(await concatenate(source));
}
Object.assign(consumers, { buffer: concatenate });
Object.defineProperty(zlib, 'createGunzip', { value: () => Duplex.from(gunzip) });
syncBuiltinESMExports();
