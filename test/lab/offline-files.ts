import { readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { bundleManifest, type ImagePart } from '../../shared/model/bundle.ts';
import { flannelManifest } from '../../shared/components/network/flannel/manifest.ts';
import { clusterSpec } from '../../shared/spec/cluster-spec.ts';
import { kit } from './lab.ts';
import { run } from './command.ts';
import type { Spec } from './scenarios/operator.ts';
import type { Stage } from './scenarios/stage.ts';

/**
 * A directory with everything that is needed without Barque (for `straight-line`, or a worker that is prepared by hand): the same
 * programs, images and Flannel manifest. The Keepalived image is left out, because the host's own package is used.
 */
export async function packOfflineFiles(stage: Stage, version: string, bundle: string, spec: Spec): Promise<string> {
  const directory = await stage.directory();
  for (const [name, path] of await kit(stage.lab, version, stage.say, stage.signal)) await symlink(path, join(directory, name));
  const { parts } = bundleManifest.parse(JSON.parse(await readFile(join(bundle, 'barque.json'), 'utf8')));
  const images = parts.filter((part): part is ImagePart => part.kind === 'image' && !part.name.includes('keepalived'));
  await writeImageArchive(directory, bundle, images);
  const findImageName = (fragment: string) => images.find(({ name }) => name.includes(fragment))?.name ?? '';
  const { network, endpoint } = clusterSpec.parse(spec);
  const manifest = flannelManifest({ podSubnet: network.podSubnet, endpoint }, 'vxlan', {
    flannel: findImageName('/flannel:'),
    plugin: findImageName('/flannel-cni-plugin:'),
  });
  await writeFile(join(directory, 'flannel.yaml'), manifest);
  await writeFile(join(directory, 'pause-image'), findImageName('/pause:'));
  return directory;
}

/** Writes images.tar in the OCI layout, for `ctr images import`. */
export async function writeImageArchive(directory: string, bundle: string, images: readonly ImagePart[]): Promise<void> {
  const manifests = images.map(({ name, digest, size }) => ({
    mediaType: 'application/vnd.oci.image.manifest.v1+json',
    digest,
    size,
    annotations: { 'io.containerd.image.name': name, 'org.opencontainers.image.ref.name': name.split(':').at(-1) },
  }));
  await writeFile(join(directory, 'index.json'), JSON.stringify({ schemaVersion: 2, manifests }));
  await writeFile(join(directory, 'oci-layout'), JSON.stringify({ imageLayoutVersion: '1.0.0' }));
  const digests = new Set(images.flatMap((image) => [image.digest, ...image.blobs.map((blob) => blob.digest)]));
  const blobs = [...digests].map((digest) => `blobs/sha256/${digest.slice('sha256:'.length)}`);
  const documents = ['-C', directory, 'oci-layout', 'index.json'];
  await run('tar', ['-cf', join(directory, 'images.tar'), ...documents, '-C', bundle, ...blobs]);
}
