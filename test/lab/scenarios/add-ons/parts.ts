import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFile, realpath } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { pinnedDigest } from '../../../../shared/catalog/digests.ts';
import { tags } from '../../../../shared/catalog/releases.ts';
import { addOnChoices } from '../../../../shared/components/chosen.ts';
import type { BundlePart, FilePart } from '../../../../shared/model/bundle.ts';
import { selectPublishedImages } from '../../../../shared/needs/published.ts';
import { imageParts } from '../../bundle/bundle.ts';
import { condaPrograms, buildPrograms, downloadModuleSource } from '../../kit/kit.ts';
import { addOnRecipes, type Recipe } from '../../kit/recipes.ts';
import type { BundleBlobs } from '../changed-bundle.ts';
import type { Stage } from '../stage.ts';

/**
 * Traefik is not built here, because it includes dozens of cloud SDKs. This is conda-forge's newest patch of the catalogue's minor
 * version.
 */
const traefik = '3.7.1';
/** That build needs the dynamic loader, but no library. */
const loader = '/lib64/ld-linux-x86-64.so.2';

const { localPath, metallb } = addOnRecipes;
/** The Go modules that have the manifests of the add-ons. */
const modules = {
  'local-path': `${localPath.module ?? ''}@${tags.localPath}`,
  metallb: `${metallb.module}@${tags.metallb}`,
  gateway: `sigs.k8s.io/gateway-api@${tags.gatewayApi}`,
} as const;

const addOn = (id: string) => addOnChoices.find((one) => one.id === id) ?? assert.fail(`no add-on ${id}`);

/**
 * Wraps a file as the bundle part that `bundle build` downloads from `source`.
 * @throws if the catalogue pins another digest
 */
export async function pinnedFile(source: string, path: string): Promise<FilePart> {
  const bytes = await readFile(path);
  const digest = `sha256:${createHash('sha256').update(bytes).digest('hex')}`;
  assert.equal(digest, pinnedDigest(source), path);
  return { kind: 'file', name: basename(source), arch: 'any', source, text: bytes.toString(), digest, size: bytes.length };
}

/** The manifests of the add-ons, from their Go modules. */
export async function addOnManifests({ signal }: Stage): Promise<FilePart[]> {
  const parts: FilePart[] = [];
  for (const [id, module] of Object.entries(modules))
    for (const { url } of addOn(id).manifests)
      parts.push(await pinnedFile(url, join(await downloadModuleSource(module, signal), url.split(/\/v[\d.]+\//)[1] ?? '')));
  return parts;
}

/** The manifests of the add-ons, and the images of Traefik and of these recipes. */
export async function addOnParts(
  stage: Stage,
  blobs: BundleBlobs,
  recipes: readonly Recipe[] = Object.values(addOnRecipes),
): Promise<BundlePart[]> {
  const parts = await addOnManifests(stage);
  for (const { text = '' } of parts) await blobs.store(Buffer.from(text));
  const conda = await condaPrograms(stage.lab, [`traefik=${traefik}`], stage.signal);
  return [...parts, ...(await addOnImages(stage, blobs, recipes, { traefik: join(conda, 'traefik') }))];
}

/** The images of these recipes. @param prebuilt the paths of further programs, by name */
export async function addOnImages(
  { lab, say, signal }: Stage,
  blobs: BundleBlobs,
  recipes: readonly Recipe[],
  prebuilt: Readonly<Record<string, string>> = {},
): Promise<readonly BundlePart[]> {
  const firstImageName = (id: string) => selectPublishedImages(addOn(id).images)[0]?.name ?? '';
  const built = await buildPrograms(lab, recipes, say, signal);
  const programs = new Map([...built, ...Object.entries({ ...prebuilt, loader: await realpath(loader) })]);
  const images = Object.entries({
    'local-path-provisioner': `docker.io/rancher/local-path-provisioner:${tags.localPath}`,
    controller: `quay.io/metallb/controller:${tags.metallb}`,
    speaker: `quay.io/metallb/speaker:${tags.metallb}`,
    'metrics-server': firstImageName('metrics-server'),
    prometheus: firstImageName('monitoring'),
    traefik: firstImageName('gateway'),
  })
    .filter(([program]) => programs.has(program))
    .map(([program, name]) => ({
      name,
      layers: [{ files: { [`usr/bin/${program}`]: program, [loader.slice(1)]: 'loader' } }],
      entrypoint: [`/usr/bin/${program}`],
    }));
  return imageParts(blobs.directory, programs, images, signal);
}
