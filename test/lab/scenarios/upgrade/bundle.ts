import assert from 'node:assert/strict';
import { createReadStream } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { readPrivateKey } from '../../../../electron/engine/bundle/signature/keys.ts';
import { signBundle } from '../../../../electron/engine/bundle/signature/sign-bundle.ts';
import { minorOf, versionedBinaryName, findIntermediateVersions } from '../../../../shared/catalog/upgrade-path.ts';
import { type BundleManifest, bundleManifest, type BundlePart } from '../../../../shared/model/bundle.ts';
import { controlPlaneImages, etcdImage } from '../../../../shared/needs/intermediate-versions.ts';
import { Blobs } from '../../bundle/blobs.ts';
import { imageParts } from '../../bundle/bundle.ts';
import { run } from '../../command.ts';
import { type Kit, kubernetesKit, buildPrograms } from '../../kit/kit.ts';
import { condaForgePath, recipesFor } from '../../kit/recipes.ts';
import { bundle, kit, programPath, signingKeys } from '../../lab.ts';
import type { Stage } from '../stage.ts';
import { imagesFor } from '../../bundle/contents.ts';
import { Readable } from 'node:stream';
import { layerTar } from '../../rootfs.ts';

const readManifest = async (directory: string): Promise<BundleManifest> =>
  bundleManifest.parse(JSON.parse(await readFile(join(directory, 'barque.json'), 'utf8')));

/**
 * A signed bundle with the parts that `bundle build --from` gives it, from the lab's own bundles.
 * @param change `broken`: the target's API server is a program that does not know its flags. `runc`: runc has another digest.
 */
export async function upgradeBundle(stage: Stage, from: string, to: string, change?: 'broken' | 'runc'): Promise<string> {
  const { lab, say, signal } = stage;
  const between = findIntermediateVersions(from, to) ?? assert.fail(`no upgrade from ${from} to ${to}`);
  const directory = await stage.directory();
  const target = await bundle(lab, to, say, signal);
  await run('cp', ['-r', join(target, 'oci-layout'), join(target, 'index.json'), join(target, 'blobs'), directory], { signal });
  let parts: BundlePart[] = (await readManifest(target)).parts;
  const layers = new Map([['netbase', await layerTar(lab, 'netbase', signal)] as const]);
  for (const newest of between.kubernetes) {
    const version = condaForgePath.find((one) => minorOf(one) === minorOf(newest)) ?? newest;
    const programs = await kubernetesKit(lab, version, say, signal);
    const images = imagesFor(version).filter(({ name }) => controlPlaneImages(version).includes(name));
    parts.push(
      await programPart(directory, programs, 'kubeadm', version, signal),
      ...(await imageParts(directory, programs, images, signal, layers)),
    );
  }
  if (between.etcd !== undefined) parts.push(...(await etcdParts(stage, directory, to, between.etcd)));
  if (change === 'broken') {
    const [name = ''] = controlPlaneImages(to);
    const image = { name, layers: [{ files: { 'usr/local/bin/kube-apiserver': 'kube-scheduler' } }] };
    const images = await imageParts(directory, await kit(lab, to, say, signal), [image], signal);
    parts = [...parts.filter((part) => part.name !== name), ...images];
  }
  if (change === 'runc') {
    const runc = Buffer.concat([await readFile(programPath(await kit(lab, to, say, signal), 'runc')), Buffer.from('patched')]);
    const { raw, blob } = await new Blobs(directory).pack(Readable.from([runc]), signal);
    parts = parts.map((part) => (part.kind === 'binary' && part.name === 'runc' ? { ...part, ...blob, installed: raw } : part));
  }
  await writeFile(join(directory, 'barque.json'), JSON.stringify({ schema: 'barque-bundle/v1', kubernetes: to, parts }));
  await signBundle(directory, await readPrivateKey((await signingKeys(lab, signal)).private), signal);
  return directory;
}

async function etcdParts({ lab, say, signal }: Stage, directory: string, to: string, version: string): Promise<BundlePart[]> {
  const recipes = recipesFor(to).flatMap((recipe) => (recipe.name === 'etcd' ? [{ ...recipe, version }] : []));
  const programs = await buildPrograms(lab, recipes, say, signal);
  const image = { name: etcdImage(version), layers: [{ files: { 'usr/local/bin/etcd': 'etcd' } }] };
  return [
    await programPart(directory, programs, 'etcd', version, signal),
    ...(await imageParts(directory, programs, [image], signal)),
  ];
}

async function programPart(
  directory: string,
  programs: Kit,
  name: string,
  version: string,
  signal: AbortSignal,
): Promise<BundlePart> {
  const { raw, blob } = await new Blobs(directory).pack(createReadStream(programPath(programs, name)), signal);
  return {
    kind: 'binary',
    name: versionedBinaryName(name, version),
    version,
    arch: 'amd64',
    ...blob,
    compression: 'gzip',
    installed: raw,
  };
}
