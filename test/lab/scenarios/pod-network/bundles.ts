import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { basename, join, relative } from 'node:path';
import { repositoryOf } from '../../../../shared/bundle/find.ts';
import { findChoice, networkChoices } from '../../../../shared/components/chosen.ts';
import type { BundlePart } from '../../../../shared/model/bundle.ts';
import { selectPublishedImages } from '../../../../shared/needs/published.ts';
import { imageParts } from '../../bundle/bundle.ts';
import { buildPrograms, downloadModuleSource } from '../../kit/kit.ts';
import { ciliumRecipe, type Recipe } from '../../kit/recipes.ts';
import { layerTar } from '../../rootfs.ts';
import { pinnedFile } from '../add-ons/parts.ts';
import { type BundleBlobs, modifyBundleCopy } from '../changed-bundle.ts';
import type { Stage } from '../stage.ts';
import { copyImage, lacksImage } from '../supplied-images.ts';

export type Cni = 'flannel' | 'calico' | 'canal' | 'cilium';

/** The kit does not build Calico. Its manifests are taken from this directory, and its images are supplied too. */
const manifests = process.env['BARQUE_LAB_MANIFESTS'] ?? '/nonexistent';

const manifestUrl = (cni: Cni): string => findChoice(networkChoices, cni).published?.url ?? '';

/** What this machine lacks to run Calico or Canal. */
export const lacksCni = (cni: Cni) => (): Promise<string | undefined> => {
  const file = basename(manifestUrl(cni));
  if (!existsSync(join(manifests, file))) return Promise.resolve(`directory BARQUE_LAB_MANIFESTS with ${file}`);
  return lacksImage('calico/');
};

export const flannelStandIn: Recipe = { name: 'flannel-cni', version: '1', main: 'flannel-cni.go', programs: { flannel: '.' } };

/** Replaces Flannel's CNI plugin by one that knows IPv6: the layout's, or else the stand-in. */
async function withIpv6Plugin(stage: Stage, parts: readonly BundlePart[], blobs: BundleBlobs): Promise<BundlePart[]> {
  const { lab, say, signal } = stage;
  const { name } = parts.find((part) => repositoryOf(part.name).endsWith('/flannel-cni-plugin')) ?? assert.fail('no plugin');
  const others = parts.filter((part) => part.name !== name);
  const given = await copyImage(name, blobs);
  say(`        Flannel's CNI plugin: ${given ? 'from BARQUE_LAB_IMAGES' : "the lab's stand-in"}`);
  if (given) return [...others, given];
  const image = { name, layers: [{ rootfs: 'netbase' }, { files: { flannel: 'flannel' } }] } as const;
  const layers = new Map([['netbase', await layerTar(lab, 'netbase', signal)] as const]);
  const programs = await buildPrograms(lab, [flannelStandIn], say, signal);
  return [...others, ...(await imageParts(blobs.directory, programs, [image], signal, layers))];
}

/** Cilium's two images, with its programs, its BPF sources and its installer where upstream's images have them. */
async function ciliumImages({ lab, say, signal }: Stage, blobs: BundleBlobs): Promise<BundlePart[]> {
  const [agent = '', operator = ''] = selectPublishedImages(findChoice(networkChoices, 'cilium').images).map(({ name }) => name);
  const source = await downloadModuleSource(`${ciliumRecipe.module ?? ''}@v${ciliumRecipe.version}`, signal);
  const bpf = (await readdir(join(source, 'bpf'), { recursive: true, withFileTypes: true }))
    .map((entry) => relative(source, join(entry.parentPath, entry.name)))
    .filter((path) => /\.[ch]$/.test(path) && !path.startsWith('bpf/tests/'));
  const installer = 'plugins/cilium-cni/install-plugin.sh';
  const programs = new Map([
    ...(await buildPrograms(lab, [ciliumRecipe], say, signal)),
    ...[...bpf, installer].map((path) => [path, join(source, path)] as const),
  ]);
  const files = {
    'usr/bin/cilium-agent': 'cilium-agent',
    'usr/bin/cilium-dbg': 'cilium-dbg',
    'opt/cni/bin/cilium-cni': 'cilium-cni',
    'install-plugin.sh': installer,
    ...Object.fromEntries(bpf.map((path) => [`var/lib/cilium/${path}`, path])),
  };
  const images = [
    { name: agent, layers: [{ rootfs: 'clang' }, { files }] },
    { name: operator, layers: [{ files: { 'usr/bin/cilium-operator-generic': 'cilium-operator-generic' } }] },
  ] as const;
  return await imageParts(blobs.directory, programs, images, signal, new Map([['clang', await layerTar(lab, 'clang', signal)]]));
}

/** A copy of a bundle of the lab that can deploy a CNI, also with dual stack. */
export const bundleWithCni = (
  stage: Stage,
  bundle: string,
  cni: Cni,
  more?: (blobs: BundleBlobs) => Promise<readonly BundlePart[]>,
): Promise<string> =>
  modifyBundleCopy(stage, bundle, async (own, blobs) => {
    const parts = [...own, ...((await more?.(blobs)) ?? [])];
    if (cni === 'flannel') return await withIpv6Plugin(stage, parts, blobs);
    if (cni === 'cilium') return [...parts, ...(await ciliumImages(stage, blobs))];
    const file = await pinnedFile(manifestUrl(cni), join(manifests, basename(manifestUrl(cni))));
    await blobs.store(Buffer.from(file.text ?? ''));
    const names = new Set(file.text?.match(/(?<=^ +image: )\S+/gm));
    const images = [...names].map(async (name) => (await copyImage(name, blobs)) ?? assert.fail(`the layout lacks ${name}`));
    return [...parts, file, ...(await Promise.all(images))];
  });
