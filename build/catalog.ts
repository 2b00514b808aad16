// npm run catalog: updates shared/catalog/releases.json with the newest patch versions and the images that each kubeadm uses, and adds the
// digests of all binaries, manifests and images to digests.json, as their publishers state them now. It uses no mirror.
// The versions of all other binaries are chosen by hand; it names newer patches of containerd and runc, and --check
// verifies their URLs and checksums.
// npm run catalog -- --unpinned: only lists what the default bundle has no digest for, and fails if there is any. Needs no network.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { defaultParallelDownloads } from '../electron/engine/bundle/build/build-defaults.ts';
import { httpClient } from '../electron/engine/bundle/fetch/client.ts';
import { concurrently } from '../electron/engine/util/concurrently.ts';
import { catalogDigests } from '../shared/catalog/digests.ts';
import data from '../shared/catalog/releases.json' with { type: 'json' };
import { catalogData, defaultVersion, findRelease, type Release } from '../shared/catalog/releases.ts';
import { kubeadmImages } from './kubeadm-constants.ts';
import { addPins, allDownloads, defaultDownloads, listUnpinned } from './pins.ts';

const path = join(import.meta.dirname, '../shared/catalog/releases.json');
const digestsPath = join(import.meta.dirname, '../shared/catalog/digests.json');
const client = httpClient(new Map(), new AbortController().signal);

const fetchText = async (url: string): Promise<string> => (await client.document(new URL(url))).bytes.toString();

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

/** The binaries and checksum files of the newest patch versions that cannot be downloaded. */
async function findMissingUrls(releases: readonly Release[]): Promise<string[]> {
  const urls = releases.flatMap((release) => [...allDownloads([release], release.newest).binaries].flat());
  const missing = await concurrently([...new Set(urls)], defaultParallelDownloads, (url) =>
    client.fetch(new URL(url)).then(
      ({ body }) => {
        body.destroy();
        return [];
      },
      () => [url],
    ),
  );
  return missing.flat();
}

/** Returns what failed. */
async function update(checkUrls: boolean): Promise<string[]> {
  const current = catalogData.parse(data);
  const releases = await Promise.all(current.releases.map(refreshRelease));
  await writeFile(path, `${JSON.stringify({ ...current, releases }, null, 2)}\n`);
  const { digests, failures } = await addPins(allDownloads(releases), catalogDigests, client);
  await writeFile(digestsPath, `${JSON.stringify(digests, null, 2)}\n`);
  for (const line of await newerPatches(releases)) process.stdout.write(`${line}\n`);
  return [...failures, ...(checkUrls ? await findMissingUrls(releases) : []).map((url) => `not found: ${url}`)];
}

function findUnpinned(): string[] {
  const release = findRelease(defaultVersion);
  if (!release) throw new Error(`the catalogue lacks its default version ${defaultVersion}`);
  return listUnpinned(defaultDownloads(release), catalogDigests).map((name) => `not pinned: ${name}`);
}

const { values } = parseArgs({ options: { check: { type: 'boolean', default: false }, unpinned: { type: 'boolean' } } });
const faults = values.unpinned ? findUnpinned() : await update(values.check);
for (const line of faults) process.stderr.write(`${line}\n`);
process.exitCode = faults.length > 0 ? 1 : 0;
