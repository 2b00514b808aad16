import assert from 'node:assert/strict';
import { join } from 'node:path';
import { Blobs } from '../../bundle/blobs.ts';
import { imageParts } from '../../bundle/bundle.ts';
import type { ImageContents, Layer } from '../../bundle/contents.ts';
import { run } from '../../command.ts';
import { type Kit, programIn } from '../../kit/kit.ts';
import { archive } from '../../offline-files.ts';
import { layerTar } from '../../rootfs.ts';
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

/** What stands in for the images of the conformance tests, by the last part of their repositories. */
const standIns: Readonly<Record<string, Omit<ImageContents, 'name'>>> = {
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

/**
 * Writes stand-ins for the suite's images, under the names that it asks for, into an archive for `ctr images import`.
 * @param sources Kubernetes' source tree, which has files of some images
 */
export async function testImages(stage: Stage, programs: Kit, sources: string): Promise<string> {
  const { lab, signal } = stage;
  const listed = await run(programIn(programs, 'e2e.test'), ['--list-images'], { signal });
  const images = listed.split('\n').flatMap((name) => {
    const contents = standIns[/^registry\.k8s\.io\/(?:e2e-test-images\/)?([^/:]+):/.exec(name)?.[1] ?? ''];
    return contents ? [{ name, ...contents }] : [];
  });
  assert.ok(images.length >= Object.keys(standIns).length, `the suite lists:\n${listed}`);
  const files = new Map([
    ...programs,
    ...['localhost.crt', 'localhost.key'].map((name) => [name, join(sources, 'test/images/agnhost/porter', name)] as const),
    ...['nautilus', 'kitten'].map((name) => [`${name}.json`, join(sources, 'test/images', name, 'html/data.json')] as const),
  ]);
  const [layout, out] = [await stage.directory(), await stage.directory()];
  await new Blobs(layout).prepare();
  await archive(
    out,
    layout,
    await imageParts(layout, files, images, signal, new Map([['tools', await layerTar(lab, 'tools', signal)]])),
  );
  return join(out, 'images.tar');
}
