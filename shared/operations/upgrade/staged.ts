import type { SiteNode } from '../../cluster/site.ts';
import { ctr } from '../../model/host-layout.ts';
import { layout } from '../../model/layout.ts';
import type { BinaryResource } from '../../plan/resources/binary.ts';
import type { StepDraft } from '../planner/step.ts';
import type { QueryResultLookup, HostQuery } from '../queries.ts';

/**
 * Holds the binaries of a staged upgrade (copied to the nodes ahead of time), named by digest. It is separate from the blob
 * stores, which every apply empties, and from the upgrade's work directory, which marks an upgrade as unfinished.
 */
export const stagingDirectory = `${layout.state}/staged`;
/** Lists the images that staging has pinned, so that unstaging can tell them from the cluster's own. */
export const stagedImagesPath = `${stagingDirectory}/images`;
export const stagedPath = ({ installed }: BinaryResource): string => `${stagingDirectory}/${installed.replace('sha256:', '')}`;

/** What staging has left on a node. */
export interface Staged {
  /** The paths of the staged binaries. */
  readonly binaries: readonly string[];
  /** The names of the staged images. After an interruption, some may not be imported yet. */
  readonly images: readonly string[];
}

const binariesQuery = ({ name }: SiteNode): HostQuery => ({ host: name, argv: ['ls', stagingDirectory] });
const imagesQuery = ({ name }: SiteNode): HostQuery => ({ host: name, argv: ['cat', stagedImagesPath] });
const pinnedQuery = ({ name }: SiteNode): HostQuery => ({
  host: name,
  argv: ctr(layout, 'images', 'ls', '--quiet', 'labels."io.cri-containerd.pinned"==pinned'),
});

export const stagedQueries = (nodes: readonly SiteNode[]): HostQuery[] =>
  nodes.flatMap((node) => [binariesQuery(node), imagesQuery(node), pinnedQuery(node)]);

const imageName = /^\w[\w.:/@-]{0,500}$/gm;

/** Parses the output of `stagedQueries` for one node. `resultOf` looks up the result of a query. */
export function parseStaged(node: SiteNode, resultOf: QueryResultLookup): Staged {
  const [files, images] = [resultOf(binariesQuery(node)), resultOf(imagesQuery(node))];
  return {
    binaries: (files.output.match(/^[0-9a-f]{64}$/gm) ?? []).map((hex) => `${stagingDirectory}/${hex}`),
    images: (images.status === 0 && images.output.match(imageName)) || [],
  };
}

/** The names of a node's pinned images, staged or not; undefined if containerd does not respond. */
export function parsePinnedImages(node: SiteNode, resultOf: QueryResultLookup): ReadonlySet<string> | undefined {
  const { status, output } = resultOf(pinnedQuery(node));
  return status === 0 ? new Set(output.match(imageName)) : undefined;
}

/** Makes the steps install staged binaries from the staging directory, instead of transferring them again. */
export const useStagedBinaries = (steps: readonly StepDraft[], resultOf: QueryResultLookup): StepDraft[] =>
  steps.map((step) => ({
    ...step,
    resources: step.resources.map((resource) =>
      resource.kind === 'binary' && parseStaged(step.node, resultOf).binaries.includes(stagedPath(resource))
        ? { ...resource, store: stagingDirectory }
        : resource,
    ),
  }));
