import { afterEach, beforeEach, expect, test } from 'vitest';
import { publishAll } from '../electron/engine/bundle/build/published.fixture.ts';
import {
  digestOf,
  serveImage,
  serveManifest,
  startServer,
  type TestServer,
} from '../electron/engine/bundle/build/server.fixture.ts';
import { clientFromFetch, httpClient } from '../electron/engine/bundle/fetch/client.ts';
import { type Digests, digestsData } from '../shared/catalog/digests.ts';
import { defaultVersion, findRelease, releases } from '../shared/catalog/releases.ts';
import { addPins, allDownloads, defaultDownloads, type Downloads, listUnpinned } from './pins.ts';

let server: TestServer;
beforeEach(async () => {
  server = await startServer();
});
afterEach(() => server.close());

const none: Digests = { publisher: {}, kubespray: {}, tag: {}, images: {} };
const release = findRelease(defaultVersion) ?? expect.unreachable();
const hexOf = (content: string) => digestOf(Buffer.from(content)).slice(7);

/** Pins with the test's server in the place of every publisher. */
function pin(downloads: Partial<Downloads>, known = none) {
  const { fetch, signal } = httpClient(new Map(), new AbortController().signal);
  const client = clientFromFetch(({ pathname }, headers) => fetch(new URL(`http://${server.host}${pathname}`), headers), signal);
  return addPins({ binaries: new Map(), manifests: [], images: [], ...downloads }, known, client);
}

/** Serves an image for both architectures, and returns the digests of their manifests. */
function serveIndex(repository: string, tag: string) {
  const manifests = ['amd64', 'arm64'].map((arch) => ({
    ...serveImage(server, repository, arch, [Buffer.from(arch)], { arch }),
    platform: { architecture: arch, os: 'linux' },
  }));
  const index = Buffer.from(JSON.stringify({ schemaVersion: 2, manifests }));
  serveManifest(server, repository, tag, index, 'application/vnd.oci.image.index.v1+json');
  return Object.fromEntries(manifests.map(({ platform, digest }) => [platform.architecture, digest.slice(7)]));
}

test('pins the default bundle as far as it is published, and then lists only the rest as unpinned', async () => {
  // for amd64 only
  await publishAll(server, defaultVersion);
  const downloads = defaultDownloads(release);
  const before = listUnpinned(downloads, none);
  expect(before).toContain(`registry.k8s.io/kube-proxy:v${defaultVersion} (amd64)`);
  const { digests, failures } = await pin(downloads);
  const kubeadm = `https://dl.k8s.io/release/v${defaultVersion}/bin/linux/amd64/kubeadm`;
  expect(digestsData.parse(digests).publisher[kubeadm]).toBe(hexOf(`kubeadm ${defaultVersion}`));
  expect(listUnpinned(downloads, digests)).toEqual(before.filter((name) => name.includes('arm64')));
  expect(failures).toHaveLength(before.length / 2);
});

const url = 'https://files.invalid/app.yaml';
const pod = 'apiVersion: v1\nkind: Pod\nmetadata: { name: p }\nspec: { containers: [{ name: c, image: "own/app:1" }] }\n';

test('pins a manifest, and the images that it names for each architecture', async () => {
  server.files.set('/app.yaml', Buffer.from(pod));
  const images = { 'docker.io/own/app:1': serveIndex('own/app', '1') };
  expect(await pin({ manifests: [url] })).toEqual({ digests: { ...none, tag: { [url]: hexOf(pod) }, images }, failures: [] });
});

test('never replaces a digest, and reports a manifest that has changed', async () => {
  const [binary, old] = ['https://files.invalid/tool', hexOf('old')];
  server.files.set('/app.yaml', Buffer.from(pod)).set('/tool.sha256', Buffer.from(hexOf('new')));
  const published = serveIndex('own/web', '1');
  const known = { ...none, publisher: { [binary]: old }, tag: { [url]: old }, images: { 'docker.io/own/web:1': { amd64: old } } };
  const downloads = { binaries: new Map([[binary, `${binary}.sha256`]]), manifests: [url], images: ['docker.io/own/web:1'] };
  expect(await pin(downloads, known)).toEqual({
    digests: { ...known, images: { 'docker.io/own/web:1': { ...published, amd64: old } } },
    failures: [`${url} differs from its pinned digest`],
  });
});

test('also covers a default version that is no longer the newest patch, the registry, add-ons and upgrades', () => {
  const all = listUnpinned(allDownloads(releases.map((one) => ({ ...one, newest: one.newest + 1 }))), none);
  expect(all).toEqual(expect.arrayContaining(listUnpinned(defaultDownloads(release), none)));
  for (const name of ['/registry_', 'prometheus/prometheus:', 'calico', '/etcd-v3.5.35-', 'quay.io/coreos/etcd:v3.5.35'])
    expect(all).toContainEqual(expect.stringContaining(name));
});
