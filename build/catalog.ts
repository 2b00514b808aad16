// npm run catalog: updates shared/catalog/releases.json with the newest patch versions and the images that each kubeadm uses, and adds the
// digests of their binaries to digests.json, as their publishers state them now.
// The versions of all other binaries are chosen by hand; it names newer patches of containerd and runc, and --check
// verifies their URLs and checksums.
import { createHash } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { findChecksum } from '../electron/engine/bundle/build/binaries.ts';
import { digestsData, pinnedDigest } from '../shared/catalog/digests.ts';
import { binaryDownloads } from '../shared/catalog/downloads.ts';
import { addOnChoices, networkChoices } from '../shared/components/chosen.ts';
import { kubeadmImages } from './kubeadm-constants.ts';
import { catalogData, type Release } from '../shared/catalog/releases.ts';

const path = join(import.meta.dirname, '../shared/catalog/releases.json');
const digestsPath = join(import.meta.dirname, '../shared/catalog/digests.json');

async function fetchText(url: string): Promise<string> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  return await response.text();
}

/** Adds new patch versions. */
async function refreshRelease(release: Release): Promise<Release> {
  const stable = await fetchText(`https://dl.k8s.io/release/stable-1.${release.minor}.txt`);
  const newest = Number(/^v1\.\d+\.(\d+)$/.exec(stable.trim())?.[1]);
  if (!Number.isInteger(newest)) throw new Error(`1.${release.minor}: no version in '${stable.slice(0, 40)}'`);
  const images = [...release.images];
  for (let patch = release.newest + 1; patch <= newest; patch++) {
    const source = `https://raw.githubusercontent.com/kubernetes/kubernetes/v1.${release.minor}.${patch}`;
    const { etcd, coredns, pause } = kubeadmImages(
      await fetchText(`${source}/cmd/kubeadm/app/constants/constants.go`),
      release.minor,
    );
    const last = images.at(-1);
    if (last?.etcd !== etcd || last.coredns !== coredns || last.pause !== pause)
      images.push({ from: patch, etcd, coredns, pause });
  }
  return { ...release, newest, images };
}

/** The URL of every binary of the newest versions, with the URL of its checksum file. */
const downloads = (releases: readonly Release[]): ReadonlyMap<string, string> =>
  new Map(
    releases.flatMap((release) =>
      binaryDownloads.flatMap(({ version, url, checksum }) => {
        const componentVersion = version({ ...release, patch: release.newest });
        return (['amd64', 'arm64'] as const).map(
          (arch) => [url(componentVersion, arch), checksum(componentVersion, arch)] as const,
        );
      }),
    ),
  );

/** The digests of manifests that the catalogue does not have yet. Their publishers state none. */
async function manifestDigests(): Promise<[string, string][]> {
  const all = [
    ...networkChoices.flatMap(({ published }) => published ?? []),
    ...addOnChoices.flatMap(({ manifests }) => manifests),
  ];
  const unknown = all.map(({ url }) => url).filter((url) => pinnedDigest(url) === undefined);
  return await Promise.all(
    unknown.map(async (url): Promise<[string, string]> => [
      url,
      createHash('sha256')
        .update(await fetchText(url))
        .digest('hex'),
    ]),
  );
}

/** The published digests that the catalogue does not have yet, in hexadecimal. A known one is never replaced. */
async function newDigests(releases: readonly Release[]): Promise<[string, string][]> {
  const unknown = [...downloads(releases)].filter(([url]) => pinnedDigest(url) === undefined);
  return await Promise.all(
    unknown.map(async ([url, checksum]): Promise<[string, string]> => {
      const found = findChecksum(await fetchText(checksum), url.slice(url.lastIndexOf('/') + 1));
      if (found === undefined) throw new Error(`${checksum}: no digest of ${url}`);
      return [url, found.replace('sha256:', '')];
    }),
  );
}

/** The Go modules of the binaries whose versions are chosen by hand. Their version lists need no login, unlike GitHub's. */
const modules = { containerd: 'github.com/containerd/containerd/v2', runc: 'github.com/opencontainers/runc' } as const;

/** Names the runtimes that have a newer patch than the catalogue: these often have security fixes. */
async function newerPatches(releases: readonly Release[]): Promise<string[]> {
  const lines = (['containerd', 'runc'] as const).map(async (name) => {
    const published = (await fetchText(`https://proxy.golang.org/${modules[name]}/@v/list`)).split('\n');
    return [...new Set(releases.map(({ programs }) => programs[name]))].flatMap((current) => {
      const newer = newerPatch(current, published);
      return newer === undefined ? [] : [`${name} ${newer} is out; the catalogue has ${current}`];
    });
  });
  return (await Promise.all(lines)).flat();
}

function newerPatch(current: string, published: readonly string[]): string | undefined {
  const line = current.slice(0, current.lastIndexOf('.') + 1);
  const patches = published.filter((one) => one.startsWith(`v${line}`)).map((one) => Number(one.slice(line.length + 1)));
  const newest = Math.max(...patches.filter(Number.isInteger));
  return newest > Number(current.slice(line.length)) ? `${line}${newest}` : undefined;
}

async function findMissingUrls({ releases }: { readonly releases: readonly Release[] }): Promise<string[]> {
  const checks = [...new Set([...downloads(releases)].flat())].map(async (url) =>
    (await fetch(url, { method: 'HEAD' })).ok ? [] : [url],
  );
  return (await Promise.all(checks)).flat();
}

const data = catalogData.parse(JSON.parse(await readFile(path, 'utf8')));
const updated = { ...data, releases: await Promise.all(data.releases.map(refreshRelease)) };
await writeFile(path, `${JSON.stringify(updated, null, 2)}\n`);
const known = digestsData.parse(JSON.parse(await readFile(digestsPath, 'utf8')));
const merge = (current: Record<string, string>, more: [string, string][]): Record<string, string> =>
  Object.fromEntries([...Object.entries(current), ...more].sort(([a], [b]) => (a < b ? -1 : 1)));
const digests = {
  ...known,
  publisher: merge(known.publisher, await newDigests(updated.releases)),
  tag: merge(known.tag, await manifestDigests()),
};
await writeFile(digestsPath, `${JSON.stringify(digests, null, 2)}\n`);
for (const line of await newerPatches(updated.releases)) process.stdout.write(`${line}\n`);
if (process.argv.includes('--check')) {
  const absent = await findMissingUrls(updated);
  for (const url of absent) process.stderr.write(`not found: ${url}\n`);
  process.exitCode = absent.length > 0 ? 1 : 0;
}
