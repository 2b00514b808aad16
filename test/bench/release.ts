import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { mkdir, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { z } from 'zod';
import { digestOf } from '../../electron/engine/bundle/documents.ts';
import { blobName } from '../../electron/engine/bundle/store/store.ts';
import { ociArchive } from '../../electron/engine/resources/oci-archive.ts';
import { tarStream } from '../../electron/engine/util/tar.ts';
import { yaml } from '../../shared/model/text/yaml.ts';
import { run } from '../lab/command.ts';
import { allTraits, signingKeys } from '../lab/lab.ts';
import { describeStages } from '../lab/scenarios/app/site.ts';
import { describeExit, program } from '../lab/scenarios/barque.ts';
import { busyboxOf, withClients } from '../lab/scenarios/clients.ts';
import { deploy, expectSuccess } from '../lab/scenarios/deploy.ts';
import type { Operator } from '../lab/scenarios/operator.ts';
import type { Stage } from '../lab/scenarios/stage.ts';
import { readUsage, reportUsage } from '../lab/scenarios/usage.ts';
import { files } from '../lab/settings.ts';
import { formatRatio, median, row, seconds, table } from './figures.ts';

const [layerBytes, largeLayerBytes] = [50e6, 500e6];
const goals = { time: 1.2, memory: 1.25 };

/**
 * Compares `barque app update` with scp, `ctr import` and `helm upgrade --wait`, on four nodes. Each version changes one layer, and
 * each tool has an application of its own, so that neither finds the other's layers.
 */
export const release =
  (runs: number) =>
  async (stage: Stage): Promise<void> => {
    const { lab, signal, step } = stage;
    const { operator, nodes, version } = await deploy(stage, {
      masters: 1,
      workers: 3,
      etcd: 'stacked',
      as: 'root',
      without: allTraits,
    });
    const env = await withClients(stage, version);
    const inOffice = (cwd: string, ...args: readonly string[]) =>
      run(process.execPath, [program, 'app', ...args], { cwd, env, signal });

    // or else a run would wait for the files that were made for it
    const flushDisk = () => run('sync', [], { signal });

    const byScript = async (number: number) => {
      const folder = await writeVersion(stage, operator, 'script', number, layerBytes);
      await run('helm', ['package', 'chart'], { cwd: folder, env, signal });
      const inputs = ['image.tar', `script-1.${number}.0.tgz`].map((name) => join(folder, name));
      const addresses = nodes.map(({ addresses: [first = ''] }) => first);
      await flushDisk();
      const from = performance.now();
      await run(join(import.meta.dirname, 'helm-update'), [...inputs, ...addresses], {
        env: { NET: lab.net, KEY: files.key(lab) },
        signal,
      });
      return (performance.now() - from) / 1000;
    };
    const byBarque = async (number: number, bytes = layerBytes) => {
      const folder = await writeVersion(stage, operator, 'shop', number, bytes);
      const { private: key } = await signingKeys(lab, signal);
      await inOffice(folder, 'pack', '--key', key, '--cache', 'cache', '-o', 'whole');
      const site = await operator.operate(['app', 'site', '--to', join(folder, 'site.json')], { withoutJson: true }).ended;
      assert.equal(site.status, 0, describeExit(site));
      await inOffice(folder, 'delta', 'whole', '--for', 'site.json', '-o', 'delta');
      const { size } = await stat(join(folder, 'delta'));
      assert.ok(number === 0 || size < bytes + 100_000, `a delta of ${size} bytes`);
      const command = ['app', number === 0 ? 'install' : 'update', join(folder, 'delta')];
      await flushDisk();
      const ended = await expectSuccess(operator.operate(command, { preload: reportUsage }).ended);
      stage.progress(`        ${describeStages(ended)}`);
      return { seconds: ended.seconds, megabytes: readUsage(ended.stderr).peakMiB };
    };

    await step('install both', async () => [await byScript(0), await byBarque(0)]);
    const [script, barque]: [number[], Awaited<ReturnType<typeof byBarque>>[]] = [[], []];
    for (let number = 1; number <= runs; number++) {
      script.push(await step(`script, run ${number}`, () => byScript(number)));
      barque.push(await step(`barque, run ${number}`, () => byBarque(number)));
    }
    const [times, memory] = [barque.map((one) => one.seconds), barque.map((one) => one.megabytes)];
    const line = (tool: string, took: readonly number[]) => row(tool, ...took.map(seconds), seconds(median(took)));
    stage.say(table([row('', ...times.map((_, i) => `run ${i + 1}`), 'median'), line('script', script), line('barque', times)]));
    stage.say(`time: ${formatRatio(times, script, goals.time)}`);
    const large = await step('barque, ten times the layer', () => byBarque(runs + 1, largeLayerBytes));
    const peaks = `${median(memory).toFixed(0)} MiB, and ${large.megabytes.toFixed(0)} MiB with ten times the layer`;
    stage.say(`peak memory: ${peaks}: ${formatRatio([large.megabytes], memory, goals.memory)}`);
  };

/** A folder with `release.yaml`, a chart, and `image.tar`: the bundle's busybox with one more layer of random bytes. */
async function writeVersion(
  { directory }: Stage,
  operator: Operator,
  name: string,
  number: number,
  bytes: number,
): Promise<string> {
  const [folder, version] = [await directory(), `1.${number}.0`];
  const image = `registry.example.test/${name}/web:${version}`;
  const labels = { app: name };
  const container = {
    name,
    image,
    command: ['httpd', '-f', '-p', '8080'],
    readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 },
  };
  const template = { metadata: { labels }, spec: { containers: [container], terminationGracePeriodSeconds: 0 } };
  const spec = { replicas: 3, selector: { matchLabels: labels }, template };
  await mkdir(join(folder, 'chart', 'templates'), { recursive: true });
  const documents = {
    'release.yaml': { name, version, components: [{ chart: 'chart' }], archives: ['image.tar'] },
    'chart/Chart.yaml': { apiVersion: 'v2', name, version },
    'chart/templates/web.yaml': { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec },
  };
  for (const [path, document] of Object.entries(documents)) await writeFile(join(folder, path), yaml(document));
  await writeFile(join(folder, 'image.tar'), await archiveWithLayer(operator, image, bytes));
  return folder;
}

const descriptor = z.looseObject({ digest: z.string(), size: z.int() });
const imageManifest = z.looseObject({ config: descriptor, layers: z.array(descriptor) });
const imageConfig = z.object({
  os: z.string(),
  architecture: z.string(),
  config: z.unknown(),
  rootfs: z.object({ diff_ids: z.array(z.string()) }),
});

async function archiveWithLayer(operator: Operator, name: string, bytes: number): Promise<AsyncIterable<Buffer>> {
  const inBundle = (digest: string) => join(operator.bundle, blobName(digest));
  const readJson = async (digest: string): Promise<unknown> => JSON.parse(await readFile(inBundle(digest), 'utf8'));
  const added = new Map<string, Buffer>();
  const add = (content: Buffer) => {
    const digest = digestOf(content);
    added.set(digest, content);
    return { digest, size: content.length };
  };
  const base = imageManifest.parse(await readJson((await busyboxOf(operator)).digest));
  const { rootfs, ...platform } = imageConfig.parse(await readJson(base.config.digest));
  const layer = add(await buffer(tarStream([{ name: 'code', size: bytes, open: () => Readable.from([randomBytes(bytes)]) }])));
  const config = add(
    Buffer.from(JSON.stringify({ ...platform, rootfs: { type: 'layers', diff_ids: [...rootfs.diff_ids, layer.digest] } })),
  );
  const layers = [...base.layers, { mediaType: 'application/vnd.oci.image.layer.v1.tar', ...layer }];
  const manifest = add(Buffer.from(JSON.stringify({ ...base, config: { ...base.config, ...config }, layers })));
  const sizes = new Map([manifest, config, ...layers].map(({ digest, size }) => [digest, size]));
  const blobs = {
    size: (digest: string) => sizes.get(digest) ?? 0,
    open: (digest: string) => (added.has(digest) ? Readable.from([added.get(digest)]) : createReadStream(inBundle(digest))),
  };
  const image = { name, digest: manifest.digest, blobs: [config, ...layers].map(({ digest }) => digest) };
  return (await ociArchive([image], blobs, new Set(), undefined)).open();
}
