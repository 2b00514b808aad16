import type { BuildSummary } from '../../../../shared/bundle/build-summary.ts';
import { fullName } from '../../../../shared/bundle/image-mentions.ts';
import { readReference } from '../../../../shared/bundle/reference.ts';
import type { BundlePart } from '../../../../shared/model/bundle.ts';
import { type Problem, problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import { concurrently } from '../../util/concurrently.ts';
import type { ResolvedImage } from './image.ts';
import type { Source } from './local-file.ts';

/** The images that operators are likely to start: those that their registries have, and why the others cannot be had. */
export interface Mentioned {
  readonly images: readonly ResolvedImage[];
  readonly refused: ReadonlyMap<string, Problem>;
}

/** Leaves out what was given twice. @throws {ProblemError} `build.same-name`, because a spec could name only one of them */
export function distinct(sources: readonly Source[]): Source[] {
  const firstOf = ({ part }: Source, isSame: (other: Source['part']) => boolean) =>
    sources.find(({ part: other }) => other.kind === part.kind && other.name === part.name && isSame(other));
  const unique = sources.filter((one) => firstOf(one, ({ digest }) => digest === one.part.digest) === one);
  const clashing = unique.filter((one) => kindOf(one) !== 'file' && firstOf(one, ({ digest }) => digest !== one.part.digest));
  throwAll([...new Set(clashing.map(({ part }) => part.name))].map((name) => problem('build.same-name', { name })));
  return unique;
}

/**
 * Looks for the likely images in their registries. A text may only look like an image, so one that cannot be had does not end the build.
 * @param needed the images that the bundle has in any case
 * @param resolve finds an image for every architecture
 * @throws {ProblemError} if a registry fails that has answered for the needed images: another try would give another bundle
 */
export async function resolveMentioned(
  sources: readonly Source[],
  needed: readonly string[],
  parallel: number,
  resolve: (image: string) => Promise<readonly ResolvedImage[]>,
): Promise<Mentioned> {
  const likely = new Set(sources.flatMap(({ mentions }) => mentions.flatMap(({ image, isLikely }) => (isLikely ? [image] : []))));
  const hosts = new Set(needed.map((image) => readReference(image)?.host));
  const refused = new Map<string, Problem>();
  const wanted = [...likely].filter((image) => !needed.includes(image));
  const images = await concurrently(wanted, parallel, (image) =>
    resolve(image).catch((error: unknown) => {
      const [first] = error instanceof ProblemError ? error.problems : [];
      const isPassing = first?.code === 'build.unreachable' || first?.code === 'build.corrupt';
      if (!first || (isPassing && hosts.has(readReference(image)?.host))) throw error;
      refused.set(image, first);
      return [];
    }),
  );
  return { images: images.flat(), refused };
}

const kindOf = ({ part }: Source): 'manifest' | 'chart' | 'file' =>
  part.kind === 'chart' ? 'chart' : part.text === undefined ? 'file' : 'manifest';

/** The images of its pods, and those that it names elsewhere as far as the bundle has them. */
const imagesOf = ({ images, mentions }: Source, bundled: ReadonlySet<string>): string[] => [
  ...new Set([...images, ...mentions.map(({ image }) => fullName(image)).filter((image) => bundled.has(image))]),
];

/** A chart lists its images, because only Helm can read it; a manifest is read again at the site. */
export const partOf = (source: Source, bundled: ReadonlySet<string>): BundlePart =>
  source.part.kind === 'chart' && source.unread === undefined
    ? { ...source.part, images: imagesOf(source, bundled) }
    : source.part;

/** What was taken for each manifest and chart, and what may be missing. */
export function summaryOf(
  sources: readonly Source[],
  bundled: ReadonlySet<string>,
  refused: Mentioned['refused'],
): Omit<BuildSummary, 'unpinned'> {
  const missing = ({ mentions }: Source) => mentions.filter(({ image }) => !bundled.has(fullName(image)));
  const doubtsOf = (one: Source): Problem[] => {
    const { part, kinds = [], mentions } = one;
    if (kinds.length > 0 && mentions.length === 0) return [problem('build.operator-images', { source: part.name, kinds })];
    const all = missing(one);
    if (all.length === 0) return [];
    const evidence = all.flatMap(({ image }) => {
      const { code, params } = refused.get(image) ?? {};
      const detail = params?.['status'] ?? params?.['reason'] ?? params?.['arch'];
      return code === undefined ? [] : [`${image}: ${code}${detail === undefined ? '' : ` (${String(detail)})`}`];
    });
    const images = all.map(({ image, object }) => `${image} (${object})`);
    return [problem('build.image-candidates', { source: part.name, images }, evidence.length > 0 ? { evidence } : {})];
  };
  return {
    contents: sources.map((one) => ({ kind: kindOf(one), name: one.part.name, images: imagesOf(one, bundled) })),
    candidates: sources.flatMap((one) => missing(one).map(({ image, object }) => ({ image, source: one.part.name, object }))),
    doubts: sources.flatMap((one) => [...one.doubts, ...doubtsOf(one)]),
  };
}
