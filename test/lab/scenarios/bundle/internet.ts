import assert from 'node:assert/strict';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { defaultVersion } from '../../../../shared/catalog/releases.ts';
import { openCache } from '../../../../electron/engine/bundle/fetch/cache.ts';
import { httpClient } from '../../../../electron/engine/bundle/fetch/client.ts';
import { keepalivedImage, packageUrls } from '../../../../shared/catalog/keepalived-image.ts';
import { bundleManifest, type ImagePart } from '../../../../shared/model/bundle.ts';
import { imagesFor } from '../../bundle/contents.ts';
import { bundle as labBundle, kit, signingKeys } from '../../lab.ts';
import type { Stage } from '../stage.ts';
import { publishPrograms, serveDirectory, type WebServer } from './downloads.ts';
import { login, type Registry, startRegistry } from './registry.ts';
import { createAptRepository, createRpmRepository, createSigningKey } from './repositories.ts';

/** The Kubernetes version of the bundle. */
export const kubernetes = defaultVersion;
/** The systems with packages: that of the nodes and another one. */
export const systems = ['debian12', 'rocky9'] as const;
const ports = { registry: 15_000, web: 15_080 };

/** Real servers on loopback with the kit's programs and images, laid out as upstream publishes them, below a directory for each host. */
export interface Upstream {
  readonly registry: Registry;
  readonly web: WebServer;
  readonly close: () => Promise<void>;
}

/** The same with packages for two systems. */
export interface Internet extends Upstream {
  /** The `barque bundle build` options for these servers: mirrors, credentials, keys, and the cache with this name. */
  readonly sourceArgs: (cache: string) => string[];
}

export async function openUpstream(stage: Stage, directory: string): Promise<Upstream> {
  const { lab, step, say, signal } = stage;
  const sourceBundle = await labBundle(lab, kubernetes, say, signal);
  const root = join(directory, 'web');
  await mkdir(join(directory, 'registry'), { recursive: true });
  await mkdir(root, { recursive: true });
  await step('publish the binaries at their upstream paths', async () =>
    publishPrograms(root, kubernetes, await kit(lab, kubernetes), signal),
  );
  await step('publish the Debian packages of the Keepalived image', async () => publishDebianPackages(root, lab, signal));
  const web = await serveDirectory(root, ports.web);
  const registry = await startRegistry(join(directory, 'registry'), ports.registry, signal);
  const close = async (): Promise<void> => {
    await web.stop();
    await registry.stop();
  };
  await step("push the kit's images to the registry under their upstream names", async () => {
    const { parts } = bundleManifest.parse(JSON.parse(await readFile(join(sourceBundle, 'barque.json'), 'utf8')));
    for (const { name } of imagesFor(kubernetes)) {
      const image = parts.find((one): one is ImagePart => one.kind === 'image' && one.name === name);
      assert.ok(image, `the lab's bundle has no ${name}`);
      await registry.push(sourceBundle, image, `mirror/${name}`);
    }
  }).catch(async (error: unknown) => {
    await close();
    throw error;
  });
  return { registry, web, close };
}

export async function openInternet(stage: Stage, directory: string): Promise<Internet> {
  const { step, signal } = stage;
  const root = join(directory, 'web');
  await mkdir(root, { recursive: true });
  const key = await createSigningKey(directory, signal);
  await step('create signed apt and rpm repositories', async () => {
    await createAptRepository(root, key, signal);
    await createRpmRepository(root, key, signal);
  });
  const upstream = await openUpstream(stage, directory);
  return { ...upstream, sourceArgs: await createSourceArgs(stage, directory, { ...upstream, keys: key.publicKeys }) };
}

/** The packages in the layout of Debian's server, from the lab's own downloads. */
async function publishDebianPackages(root: string, lab: Stage['lab'], signal: AbortSignal): Promise<void> {
  const cache = openCache(join(lab.cache, 'downloads'));
  const client = httpClient(new Map(), signal);
  for (const one of keepalivedImage.contents.amd64.packages) {
    const [url] = packageUrls(one, keepalivedImage.snapshot);
    await cache.provide({ url: new URL(url), digest: one.digest, size: one.size }, client);
    const path = join(root, 'deb.debian.org', one.path);
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, cache.read(one.digest));
  }
}

async function createSourceArgs(
  { lab, signal }: Stage,
  directory: string,
  { registry, web, keys }: Pick<Internet, 'registry' | 'web'> & { readonly keys: string },
): Promise<(cache: string) => string[]> {
  const credentials = join(directory, 'credentials.json');
  await writeFile(credentials, JSON.stringify({ [registry.host]: login }), { mode: 0o600 });
  const key = (await signingKeys(lab, signal)).private;
  const registries = ['registry.k8s.io', 'ghcr.io', 'docker.io'].map((host) => `${host}=http://${registry.host}/mirror/${host}`);
  const sites = ['dl.k8s.io', 'github.com', 'get.helm.sh', 'deb.debian.org'].map((host) => `${host}=http://${web.host}/${host}`);
  const repositories = { debian12: `deb http://${web.host}/debian stable main`, rocky9: `rpm http://${web.host}/rpm` };
  return (cache) => [
    ...['--cache', join(directory, cache), '--credentials', credentials, '--key', key],
    ...[...registries, ...sites].flatMap((rule) => ['--mirror', rule]),
    ...systems.flatMap((os) => ['--repository', `${os}=${repositories[os]}`, '--repository-keys', `${os}=${keys}`]),
  ];
}
