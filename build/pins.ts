// The digests that the catalogue lacks, and how `npm run catalog` gets them from their publishers.
import { createHash } from 'node:crypto';
import { findChecksum } from '../electron/engine/bundle/build/binaries.ts';
import { defaultParallelDownloads } from '../electron/engine/bundle/build/build-defaults.ts';
import { resolveImage } from '../electron/engine/bundle/build/image.ts';
import type { Client } from '../electron/engine/bundle/fetch/client.ts';
import { concurrently } from '../electron/engine/util/concurrently.ts';
import { findPodRequirements } from '../shared/bundle/pods.ts';
import { readManifest } from '../shared/bundle/read-manifest.ts';
import { formatImageReference, parseImageReference } from '../shared/bundle/reference.ts';
import { type Digests, pinnedDigest, pinnedImageDigest } from '../shared/catalog/digests.ts';
import { type BinaryDownload, binaryDownloads } from '../shared/catalog/downloads.ts';
import type { Release } from '../shared/catalog/releases.ts';
import { etcdIntermediates } from '../shared/catalog/upgrade-path.ts';
import { addOnChoices, networkChoices } from '../shared/components/chosen.ts';
import { type Arch, arch as archSchema } from '../shared/model/scalars.ts';
import { intermediateImages } from '../shared/needs/intermediate-versions.ts';
import { publishedImages, selectPublishedImages } from '../shared/needs/published.ts';
import { explain, ProblemError } from '../shared/problems/problem.ts';

/** What bundle builds download. */
export interface Downloads {
  /** The URL of each binary, with the URL of its checksum file. */
  readonly binaries: ReadonlyMap<string, string>;
  /** The URLs of manifests. The images that they name are pinned with them. */
  readonly manifests: readonly string[];
  readonly images: readonly string[];
}

type PatchRelease = Release & { readonly patch: number };

const archs = archSchema.options;

const binaryUrls = ({ url, checksum }: BinaryDownload, version: string): [string, string][] =>
  archs.map((arch) => [url(version, arch), checksum(version, arch)]);

/** The downloads of a bundle that is built without options, for every architecture. */
export function defaultDownloads(release: PatchRelease): Downloads {
  const [{ id, published }] = networkChoices;
  return {
    binaries: new Map(
      binaryDownloads.filter(({ onDemand }) => !onDemand).flatMap((one) => binaryUrls(one, one.version(release))),
    ),
    manifests: [published].flatMap((file) => file?.url ?? []),
    images: publishedImages(release, id).map(({ name }) => name),
  };
}

/** The downloads of every patch version from `firstPatch` on, with every pod network and add-on, and those for upgrades. */
export function allDownloads(releases: readonly Release[], firstPatch = 0): Downloads {
  const versions = releases.flatMap((release) =>
    Array.from({ length: release.newest + 1 }, (_, patch) => ({ ...release, patch })).slice(firstPatch),
  );
  const etcdVersions = etcdIntermediates.map(({ version }) => version);
  const images = [
    ...versions.flatMap((release) => networkChoices.flatMap(({ id }) => publishedImages(release, id))),
    ...selectPublishedImages(addOnChoices.flatMap((addOn) => addOn.images)),
    ...etcdVersions.flatMap((etcd) => intermediateImages({ kubernetes: [], etcd })),
  ];
  return {
    binaries: new Map(
      binaryDownloads.flatMap((one) =>
        [...versions.map(one.version), ...(one.name === 'etcd' ? etcdVersions : [])].flatMap((version) =>
          binaryUrls(one, version),
        ),
      ),
    ),
    manifests: [
      ...networkChoices.flatMap(({ published }) => published ?? []),
      ...addOnChoices.flatMap(({ manifests }) => manifests),
    ].map(({ url }) => url),
    images: [...new Set(images.map(({ name, from = name }) => from))],
  };
}

const unpinnedImages = (images: readonly string[], digests: Digests): { readonly image: string; readonly arch: Arch }[] =>
  [...new Set(images)].flatMap((image) =>
    archs.flatMap((arch) => (pinnedImageDigest(image, arch, digests) === undefined ? [{ image, arch }] : [])),
  );

/** Names the downloads that have no digest. Needs no network. */
export const listUnpinned = ({ binaries, manifests, images }: Downloads, digests: Digests): string[] => [
  ...[...binaries.keys(), ...manifests].filter((url) => pinnedDigest(url, digests) === undefined),
  ...unpinnedImages(images, digests).map(({ image, arch }) => `${image} (${arch})`),
];

/**
 * Adds the missing digests, as their publishers state them now. A known one is never replaced. A download that fails does not
 * keep the others from being pinned.
 */
export async function addPins(
  { binaries, manifests, images }: Downloads,
  known: Digests,
  client: Client,
): Promise<{ readonly digests: Digests; readonly failures: readonly string[] }> {
  const digests = structuredClone(known);
  const failures: string[] = [];
  const forEach = <T>(items: readonly T[], pin: (item: T) => Promise<void>) =>
    concurrently(items, defaultParallelDownloads, (item) =>
      pin(item).catch((error: unknown) => {
        if (!(error instanceof ProblemError)) throw error;
        const { what, found } = explain(error.problems[0], 'en');
        failures.push(`${what}: ${found}`);
      }),
    );

  await forEach(
    [...binaries].filter(([url]) => pinnedDigest(url, known) === undefined),
    async ([url, checksum]) => {
      const { bytes } = await client.document(new URL(checksum));
      const found = findChecksum(bytes.toString(), url.slice(url.lastIndexOf('/') + 1));
      if (found === undefined) failures.push(`${checksum} has no digest of ${url}`);
      else digests.publisher[url] = hexOf(found);
    },
  );
  const manifestImages: string[] = [];
  await forEach(manifests, async (url) => {
    const { bytes } = await client.document(new URL(url));
    const hex = createHash('sha256').update(bytes).digest('hex');
    const pinned = pinnedDigest(url, known);
    if (pinned === undefined) digests.tag[url] = hex;
    if (pinned !== undefined && hexOf(pinned) !== hex) failures.push(`${url} differs from its pinned digest`);
    else manifestImages.push(...findPodRequirements(readManifest(bytes.toString())).images);
  });
  const references = [...images, ...manifestImages].flatMap((image) => parseImageReference(image) ?? []);
  await forEach(unpinnedImages(references.map(formatImageReference), known), async ({ image, arch }) => {
    const from = parseImageReference(image);
    if (!from) throw new Error(`${image} is not an image name`);
    const { part } = await resolveImage({ name: image, from, arch }, { client, mirrors: [] });
    digests.images[image] = sortKeys({ ...digests.images[image], [arch]: hexOf(part.digest) });
  });
  const sorted = { publisher: sortKeys(digests.publisher), tag: sortKeys(digests.tag), images: sortKeys(digests.images) };
  return { digests: { ...digests, ...sorted }, failures: failures.sort() };
}

const hexOf = (digest: string): string => digest.slice('sha256:'.length);

const sortKeys = <T>(record: Readonly<Record<string, T>>): Record<string, T> =>
  Object.fromEntries(Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1)));
