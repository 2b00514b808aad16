import { z } from 'zod';
import { parseImageReference, formatImageReference } from '../bundle/reference.ts';
import { tryParseJson } from '../model/text/json.ts';
import { type HostLayout, kubectl } from '../model/host-layout.ts';

// Without a registry, an evicted pod starts only on a node that has its image already.

const fields = ['.metadata.name', '.spec.taints[*].effect', '.status.images[*].sizeBytes', '.status.images[*].names[*]'];

/** The kubectl command, run on a master, that lists each node's taints and images for `parseNodeImages`. */
export const nodeImagesQuery = (layout: HostLayout): string[] => [
  ...kubectl(layout, 'get', 'nodes', '-o'),
  `jsonpath={range .items[*]}${fields.map((field) => `{${field}}`).join('{"\\t"}')}{"\\n"}{end}`,
];

/** A kubelet reports only its largest images (`nodeStatusMaxImages`). */
const maxReportedImages = 50;

export interface NodeImages {
  readonly name: string;
  /** Neither cordoned nor tainted. */
  readonly isSchedulable: boolean;
  /** Undefined if the reported list may be incomplete. */
  readonly images: ReadonlySet<string> | undefined;
}

export const parseNodeImages = (output: string): NodeImages[] =>
  output.split('\n').flatMap((line) => {
    const [name = '', effects = '', sizes = '', names] = line.split('\t');
    if (names === undefined) return [];
    const isComplete = sizes !== '' && sizes.split(' ').length < maxReportedImages;
    return [
      {
        name,
        isSchedulable: !/\bNo(Schedule|Execute)\b/.test(effects),
        images: isComplete ? new Set(names.split(' ')) : undefined,
      },
    ];
  });

const containers = z.array(z.object({ image: z.string().max(1000) })).default([]);
const pods = z.object({
  items: z.array(
    z.object({
      metadata: z.object({ namespace: z.string().default('default'), name: z.string() }),
      spec: z.object({
        containers,
        initContainers: containers,
        nodeSelector: z.record(z.string(), z.string()).default({}),
        volumes: z.array(z.object({ persistentVolumeClaim: z.object({ claimName: z.string() }).optional() })).default([]),
      }),
    }),
  ),
});

/**
 * The images that evicted pods need and no other node has. Ignores pods pinned to the node, which cannot move anyway.
 * @param podsJson `kubectl get pods -o json` for the node
 * @param evicted the pods to consider, and `localClaims` the claims with volumes on the node; both as `namespace/name`
 */
export function findImagesOnlyOnNode(
  hostname: string,
  nodes: readonly NodeImages[],
  podsJson: string,
  { evicted, localClaims }: Record<'evicted' | 'localClaims', readonly string[]>,
): string[] {
  const others = nodes.filter(({ name, isSchedulable }) => isSchedulable && name !== hostname);
  if (others.length === 0) return [];
  const needed = (pods.safeParse(tryParseJson(podsJson)).data?.items ?? []).flatMap(({ metadata: { namespace, name }, spec }) => {
    const isPinnedToNode =
      'kubernetes.io/hostname' in spec.nodeSelector ||
      spec.volumes.some(({ persistentVolumeClaim: claim }) => claim && localClaims.includes(`${namespace}/${claim.claimName}`));
    if (isPinnedToNode || !evicted.includes(`${namespace}/${name}`)) return [];
    // nodes list an image by its tag, and by digest only if it was pulled
    const references = [...spec.initContainers, ...spec.containers].filter(({ image }) => !image.includes('@'));
    return references.flatMap(({ image }) => parseImageReference(image) ?? []).map(formatImageReference);
  });
  return [...new Set(needed)].filter((image) => others.every(({ images }) => images?.has(image) === false));
}
