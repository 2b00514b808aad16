// chain|direct SPEC SECRETS BLOBS KNOWN_HOSTS: sends the files of a directory to all nodes of a spec through a relay chain, or
// directly to the first node, with Barque's own code. Prints the duration in seconds, without the time for connecting.
import { readFileSync } from 'node:fs';
import { open, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { readAhead } from '../../electron/engine/bundle/read-ahead.ts';
import { startBlobDistribution } from '../../electron/engine/hosts/distribution/start-distribution.ts';
import { letHeapGrow } from '../../electron/runtime/heap.ts';
import { uploadBlob, put } from '../../electron/engine/node/verbs.ts';
import { uploadInParallel } from '../../electron/engine/resources/parallel-upload.ts';
import { survey } from '../../electron/engine/cluster/survey/survey.ts';
import { buildTestBundle } from '../fixtures/site.ts';
import { assembleSite } from '../../shared/cluster/site.ts';
import { connectLabNodes, readSpecFile } from './lab-fleet.ts';

letHeapGrow();
const [mode = '', specFile = '', secretsFile = '', directory = '', knownHosts = ''] = process.argv.slice(2);
const { signal } = new AbortController();
const fullSpec = await readSpecFile(specFile);
const spec = mode === 'chain' ? fullSpec : { ...fullSpec, nodes: fullSpec.nodes.slice(0, 1) };

const digestOf = (name: string): string => `sha256:${name}`;
const names = await readdir(directory);
const sizes = new Map(
  await Promise.all(names.map(async (name) => [digestOf(name), (await stat(join(directory, name))).size] as const)),
);
const fileOf = (digest: string): string => join(directory, digest.replace('sha256:', ''));
const isLarge = (digest: string): boolean => blobs.size(digest) > 1_000_000;
const blobs = {
  size: (digest: string) => sizes.get(digest) ?? 0,
  async *open(digest: string): AsyncGenerator<Buffer, void> {
    const file = await open(fileOf(digest));
    const read = async (buffer: Buffer, from: number) => (await file.read(buffer, 0, buffer.length, from)).bytesRead;
    yield* readAhead({ size: blobs.size(digest), read });
    await file.close();
  },
};
const digests = [...sizes.keys()];

const fleet = await connectLabNodes(spec, knownHosts, secretsFile, signal);
try {
  const facts = await survey(spec, fleet, signal);
  const { nodes } = assembleSite(spec, 'bench', facts, buildTestBundle(spec));
  const from = performance.now();
  if (mode === 'chain') {
    const wants = new Map(nodes.map(({ name }) => [name, digests]));
    const supply = await startBlobDistribution({ nodes, fleet, blobs, requiredByHost: wants, distribution: 'chain' }, signal);
    if (!supply) throw new Error('no host can relay to another');
    const sources = await Promise.all(nodes.map(({ name }) => supply.waitForBlobs(name, digests, signal)));
    for (const source of sources) if (source.from !== 'store') throw new Error(`not relayed: ${source.why ?? ''}`);
    await supply.close();
  } else {
    const node = fleet.nodes.get(spec.nodes[0]?.name ?? '');
    // binaries are sent separately; the small parts of images are sent together in an archive
    const [large, small] = [digests.filter((digest) => isLarge(digest)), digests.filter((digest) => !isLarge(digest))];
    const requests = large.map((digest) =>
      uploadBlob(digest, 'none', { size: blobs.size(digest), open: () => blobs.open(digest) }),
    );
    const archive = Buffer.concat(small.map((digest) => readFileSync(fileOf(digest))));
    if (node) await uploadInParallel(node, [put('/var/lib/barque/archive', 0o600, archive, 'own'), ...requests], signal);
  }
  process.stdout.write(`${(performance.now() - from) / 1000}\n`);
} finally {
  await fleet.close();
}
