import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ImagePart } from '../../../../shared/model/bundle.ts';
import { Blobs } from '../../bundle/blobs.ts';
import { imageParts } from '../../bundle/bundle.ts';
import type { ImageContents, Layer } from '../../bundle/contents.ts';
import { run } from '../../command.ts';
import { type Kit, programPath } from '../../kit/kit.ts';
import { argvInLab, inLab, type LabNode, networks, sshArgv } from '../../lab.ts';
import { writeImageArchive } from '../../offline-files.ts';
import { layerTar } from '../../rootfs.ts';
import { createImageLayout } from '../bundle/registry.ts';
import { installBundleTools } from '../bundle/tools.ts';
import type { Stage } from '../stage.ts';

const tools: Layer = { rootfs: 'tools' };
const agnhost: Layer = {
  files: { agnhost: 'agnhost', coredns: 'coredns', 'localhost.crt': 'localhost.crt', 'localhost.key': 'localhost.key' },
  links: { 'agnhost-2': 'agnhost' },
};
const gallery = (name: string): Omit<ImageContents, 'name'> => ({
  layers: [tools, agnhost, { files: { 'data.json': `${name}.json` } }],
  entrypoint: ['/agnhost'],
  cmd: ['test-webserver'],
});

/** Substitutes for the images of the conformance tests, by the last segment of their repository. */
const substitutes: Readonly<Record<string, Omit<ImageContents, 'name'>>> = {
  agnhost: { layers: [tools, agnhost], entrypoint: ['/agnhost'], cmd: ['pause'] },
  nautilus: gallery('nautilus'),
  kitten: gallery('kitten'),
  busybox: { layers: [tools], cmd: ['sh'] },
  'glibc-dns-testing': { layers: [tools], cmd: ['bash'] },
  nginx: { layers: [tools], cmd: ['nginx', '-g', 'daemon off;'] },
  nonewprivs: { layers: [{ files: { 'usr/local/bin/nnp': 'nnp' }, setuid: true }], cmd: ['nnp'] },
  'sample-apiserver': {
    layers: [tools, { files: { 'sample-apiserver': 'sample-apiserver' } }],
    entrypoint: ['/sample-apiserver'],
  },
  etcd: { layers: [tools, { files: { 'usr/local/bin/etcd': 'etcd' } }] },
};

/** The images in an OCI layout. */
export interface TestImages {
  readonly layout: string;
  readonly parts: readonly ImagePart[];
}

/**
 * Builds substitutes for the suite's images, under the names that it expects.
 * @param sources Kubernetes' source tree, which has files of some images
 */
export async function buildTestImages(stage: Stage, programs: Kit, sources: string): Promise<TestImages> {
  const { lab, signal } = stage;
  const listed = await run(programPath(programs, 'e2e.test'), ['--list-images'], { signal });
  const images = listed.split('\n').flatMap((name) => {
    const contents = substitutes[/^registry\.k8s\.io\/(?:e2e-test-images\/)?([^/:]+):/.exec(name)?.[1] ?? ''];
    return contents ? [{ name, ...contents }] : [];
  });
  assert.ok(images.length >= Object.keys(substitutes).length, `the suite lists:\n${listed}`);
  const files = new Map([
    ...programs,
    ...['localhost.crt', 'localhost.key'].map((name) => [name, join(sources, 'test/images/agnhost/porter', name)] as const),
    ...['nautilus', 'kitten'].map((name) => [`${name}.json`, join(sources, 'test/images', name, 'html/data.json')] as const),
  ]);
  const layout = await stage.directory();
  await new Blobs(layout).prepare();
  await writeFile(join(layout, 'oci-layout'), JSON.stringify({ imageLayoutVersion: '1.0.0' }));
  const layers = new Map([['tools', await layerTar(lab, 'tools', signal)] as const]);
  return { layout, parts: await imageParts(layout, files, images, signal, layers) };
}

const registry = `${networks[0]}.1:15000`;
const mirrors = '/etc/containerd/certs.d';

/** Without a registry in the spec, Barque's containerd reads no `hosts.toml` unless `merge.containerd` names their directory. */
export const containerdMirrorConfig = { plugins: { 'io.containerd.cri.v1.images': { registry: { config_path: mirrors } } } };

/** Runs `work` while the nodes have the images. Some tests always pull theirs, so a registry in the lab's network has them too. */
export async function withImages<T>(
  stage: Stage,
  nodes: readonly LabNode[],
  { layout, parts }: TestImages,
  work: () => Promise<T>,
): Promise<T> {
  const { lab, step, signal } = stage;
  const directory = await stage.directory();
  await installBundleTools(signal, ['docker-registry', 'skopeo']);
  const config = { version: 0.1, storage: { filesystem: { rootdirectory: join(directory, 'store') } }, http: { addr: registry } };
  await writeFile(join(directory, 'config.yml'), JSON.stringify(config));
  const [file, ...args] = argvInLab(lab, ['docker-registry', 'serve', join(directory, 'config.yml')]);
  const server = spawn(file, args, { stdio: 'ignore' });
  try {
    await step('the images are on every node, and in a mirror of registry.k8s.io', async () => {
      await writeImageArchive(directory, layout, parts);
      const command = [
        `mkdir -p ${mirrors}/registry.k8s.io`,
        `echo 'server = "http://${registry}"' >${mirrors}/registry.k8s.io/hosts.toml`,
        '/opt/barque/bin/ctr -a /run/barque/containerd/containerd.sock -n k8s.io images import --local -',
      ].join(' && ');
      const piped = ['sh', '-c', 'exec "$@" <"$0"', join(directory, 'images.tar')];
      await Promise.all(nodes.map((node) => inLab(lab, [...piped, ...sshArgv(lab, node), command], { signal })));
      for (const image of parts) {
        const copyArgs = [
          `oci:${await createImageLayout(directory, layout, image)}`,
          `docker://${image.name.replace('registry.k8s.io', registry)}`,
        ];
        await inLab(lab, ['skopeo', '--insecure-policy', 'copy', '--preserve-digests', '--dest-tls-verify=false', ...copyArgs], {
          signal,
        });
      }
    });
    return await work();
  } finally {
    server.kill();
  }
}
