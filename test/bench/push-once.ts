// In the lab's network: measures the line by one plain connection, then pushes 5 GB to the registry that its input describes. Twice on the way
// all connections are ended and the line is away for a while, as when a VPN connects again. Prints what it measured.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { Readable } from 'node:stream';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { pushImages, type PushOptions } from '../../electron/engine/cluster/registry/push.ts';
import { manifestType } from '../../electron/engine/cluster/registry/client.ts';
import { connectTcp } from '../../electron/engine/ssh/tcp.ts';
import { external } from '../../shared/components/registry/external/definition.ts';
import type { ImagePart } from '../../shared/model/bundle.ts';

const given = z.looseObject({ login: z.object({ user: z.string(), password: z.string() }) }).parse(await json(process.stdin));
const registry = external.schema.parse({ ...given, kind: 'external', login: { user: given.login.user, secret: 'registry' } });

/** Ten images, each with layers of these sizes in MB, as those of applications have them. */
const [images, layers] = [10, [250, 120, 80, 30, 10, 5, 3, 1, 1]];
/** When the line is cut, as parts of the whole, and for how long, in ms. */
const [cuts, cutMs] = [[1 / 3, 2 / 3], 5000];

const megabyte = randomBytes(1e6);
const contents = new Map<string, readonly Buffer[]>();
const sizeOf = (chunks: readonly Buffer[] = []): number => chunks.reduce((sum, { length }) => sum + length, 0);
function blob(chunks: readonly Buffer[]) {
  const digest = `sha256:${chunks.reduce((hash, chunk) => hash.update(chunk), createHash('sha256')).digest('hex')}`;
  contents.set(digest, chunks);
  return { digest, size: sizeOf(chunks) };
}
const megabytes = (count: number): Buffer[] => [randomBytes(16), ...new Array<Buffer>(count).fill(megabyte)];
const document = (of: object) => blob([Buffer.from(JSON.stringify(of))]);

function image(name: string): ImagePart {
  const own = layers.map((size) => ({ mediaType: 'application/vnd.oci.image.layer.v1.tar', ...blob(megabytes(size)) }));
  const settings = { architecture: 'amd64', os: 'linux', rootfs: { type: 'layers', diff_ids: own.map(({ digest }) => digest) } };
  const config = { mediaType: 'application/vnd.oci.image.config.v1+json', ...document(settings) };
  const manifest = document({ schemaVersion: 2, mediaType: manifestType, config, layers: own });
  return { kind: 'image', name, arch: 'amd64', ...manifest, blobs: [config, ...own] };
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const from = performance.now();
  await work();
  return (performance.now() - from) / 1000;
}

/** In bytes a second. */
async function lineRate(): Promise<number> {
  const [port, content] = [5444, megabytes(250)];
  const server = createServer((socket) => socket.resume()).listen(port, registry.address);
  await once(server, 'listening');
  const took = await timed(() => once(Readable.from(content).pipe(connect(port, registry.address).resume()), 'close'));
  server.close();
  return sizeOf(content) / took;
}

async function cutLine(): Promise<void> {
  const rule = ['OUTPUT', '-p', 'tcp', '--dport', String(registry.port), '-j', 'REJECT', '--reject-with', 'tcp-reset'];
  execFileSync('iptables', ['-A', ...rule]);
  execFileSync('ss', ['--kill', '--tcp', 'sport', `= :${registry.port}`], { stdio: 'ignore' });
  await sleep(cutMs);
  execFileSync('iptables', ['-D', ...rule]);
}

const parts = Array.from({ length: images }, (_, i) => image(`example.org/app-${i}:1`));
const bundle = {
  verify: () => Promise.resolve(),
  size: (digest: string) => sizeOf(contents.get(digest)),
  open: (digest: string): AsyncIterable<Buffer> => Readable.from(contents.get(digest) ?? []),
};
const cutting: Promise<number>[] = [];
const options: PushOptions = {
  registry,
  login: given.login,
  signal: new AbortController().signal,
  dial: (to, abort) => connectTcp({ name: to.address, ...to }, 15_000, abort),
  onProgress: ({ done, total }) => {
    if (done / total > (cuts[cutting.length] ?? Infinity)) cutting.push(timed(cutLine));
  },
};

const rate = await lineRate();
const took = await timed(() => pushImages(bundle, parts, options));
const cut = (await Promise.all(cutting)).reduce((sum, one) => sum + one, 0);
const again = await timed(async () => assert.equal((await pushImages(bundle, parts, options)).sent, 0));
const bytes = sizeOf([...contents.values()].flat());
process.stdout.write(JSON.stringify({ bytes, lineRate: rate, took, cut, again }));
