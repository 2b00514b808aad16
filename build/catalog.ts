// npm run catalog: updates shared/catalog/releases.json with the newest patch versions and the images that each kubeadm uses, and adds the
// digests of their programs to digests.json, as their publishers state them now.
// The versions of all other programs are chosen by hand; it names newer patches of containerd and runc, and --check
// verifies their URLs and checksums.
import { createHash } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { checksumIn } from '../electron/engine/bundle/build/program.ts';
import { digestsData, pinnedDigest } from '../shared/catalog/digests.ts';
import { components } from '../shared/catalog/downloads.ts';
import { addOnChoices, networkChoices } from '../shared/components/chosen.ts';
import { kubeadmImages } from './kubeadm-constants.ts';
import { catalogData, type Release } from '../shared/catalog/releases.ts';

const path = join(import.meta.dirname, '../shared/catalog/releases.json');
const digestsPath = join(import.meta.dirname, '../shared/catalog/digests.json');

async function text(url: string): Promise<string> {
  const answer = await fetch(url);
  if (!answer.ok) throw new Error(`${url}: ${answer.status}`);
  return await answer.text();
}

/** Adds new patch versions. */
async function refreshed(release: Release): Promise<Release> {
  const stable = await text(`https://dl.k8s.io/release/stable-1.${release.minor}.txt`);
  const newest = Number(/^v1\.\d+\.(\d+)$/.exec(stable.trim())?.[1]);
  if (!Number.isInteger(newest)) throw new Error(`1.${release.minor}: no version in '${stable.slice(0, 40)}'`);
  const images = [...release.images];
  for (let patch = release.newest + 1; patch <= newest; patch++) {
    const source = `https://raw.githubusercontent.com/kubernetes/kubernetes/v1.${release.minor}.${patch}`;
    const { etcd, coredns, pause } = kubeadmImages(await text(`${source}/cmd/kubeadm/app/constants/constants.go`), release.minor);
    const last = images.at(-1);
    if (last?.etcd !== etcd || last.coredns !== coredns || last.pause !== pause)
      images.push({ from: patch, etcd, coredns, pause });
  }
  return { ...release, newest, images };
}

/** Every program of the newest versions, with the document that has its checksum. */
const downloads = (releases: readonly Release[]): ReadonlyMap<string, string> =>
  new Map(
    releases.flatMap((release) =>
      components.flatMap(({ version, url, checksum }) => {
        const its = version({ ...release, patch: release.newest });
        return (['amd64', 'arm64'] as const).map((arch) => [url(its, arch), checksum(its, arch)] as const);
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
        .update(await text(url))
        .digest('hex'),
    ]),
  );
}

/** The published digests that the catalogue does not have yet, in hexadecimal. A known one is never replaced. */
async function newDigests(releases: readonly Release[]): Promise<[string, string][]> {
  const unknown = [...downloads(releases)].filter(([url]) => pinnedDigest(url) === undefined);
  return await Promise.all(
    unknown.map(async ([url, checksum]): Promise<[string, string]> => {
      const found = checksumIn(await text(checksum), url.slice(url.lastIndexOf('/') + 1));
      if (found === undefined) throw new Error(`${checksum}: no digest of ${url}`);
      return [url, found.replace('sha256:', '')];
    }),
  );
}

/** The Go modules of the programs whose versions are chosen by hand. Their version lists need no login, unlike GitHub's. */
const modules = { containerd: 'github.com/containerd/containerd/v2', runc: 'github.com/opencontainers/runc' } as const;

/** Names the runtimes that have a newer patch than the catalogue: these often have security fixes. */
async function newerPatches(releases: readonly Release[]): Promise<string[]> {
  const lines = (['containerd', 'runc'] as const).map(async (name) => {
    const published = (await text(`https://proxy.golang.org/${modules[name]}/@v/list`)).split('\n');
    return [...new Set(releases.map(({ programs }) => programs[name]))].flatMap((held) => {
      const newer = newerPatch(held, published);
      return newer === undefined ? [] : [`${name} ${newer} is out; the catalogue has ${held}`];
    });
  });
  return (await Promise.all(lines)).flat();
}

function newerPatch(held: string, published: readonly string[]): string | undefined {
  const line = held.slice(0, held.lastIndexOf('.') + 1);
  const patches = published.filter((one) => one.startsWith(`v${line}`)).map((one) => Number(one.slice(line.length + 1)));
  const newest = Math.max(...patches.filter(Number.isInteger));
  return newest > Number(held.slice(line.length)) ? `${line}${newest}` : undefined;
}

async function missing({ releases }: { readonly releases: readonly Release[] }): Promise<string[]> {
  const looked = [...new Set([...downloads(releases)].flat())].map(async (url) =>
    (await fetch(url, { method: 'HEAD' })).ok ? [] : [url],
  );
  return (await Promise.all(looked)).flat();
}

const data = catalogData.parse(JSON.parse(await readFile(path, 'utf8')));
const fresh = { ...data, releases: await Promise.all(data.releases.map(refreshed)) };
await writeFile(path, `${JSON.stringify(fresh, null, 2)}\n`);
const known = digestsData.parse(JSON.parse(await readFile(digestsPath, 'utf8')));
const joined = (held: Record<string, string>, more: [string, string][]): Record<string, string> =>
  Object.fromEntries([...Object.entries(held), ...more].sort(([a], [b]) => (a < b ? -1 : 1)));
const digests = {
  ...known,
  publisher: joined(known.publisher, await newDigests(fresh.releases)),
  tag: joined(known.tag, await manifestDigests()),
};
await writeFile(digestsPath, `${JSON.stringify(digests, null, 2)}\n`);
for (const line of await newerPatches(fresh.releases)) process.stdout.write(`${line}\n`);
if (process.argv.includes('--check')) {
  const absent = await missing(fresh);
  for (const url of absent) process.stderr.write(`not there: ${url}\n`);
  process.exitCode = absent.length > 0 ? 1 : 0;
}
