// Whether a node has the images of its system pods. A pod's status does not tell: a container outlives its image, and a pull from a
// registry that never answers takes minutes to fail.
import { normalizeImageName } from '../bundle/image-mentions.ts';
import { ctr, type HostLayout, manifestPath } from '../model/host-layout.ts';
import { hostText } from '../model/host-text.ts';
import { imageLines, parseImages } from '../model/text/edited-settings.ts';
import { problem } from '../problems/problem.ts';
import { coreDns, networkDaemonSet } from './add-ons.ts';
import { critical, type Diagnosis, warning } from './diagnosis.ts';
import type { ExaminedNode, ImageInventory } from './inspection.ts';
import { findWorkloadPods, type Workloads } from './workloads.ts';

const maxFindings = 20;

/** Prints the names of the images that containerd has. */
export const presentImagesQuery = (layout: HostLayout): string[] => ctr(layout, 'images', 'ls', '-q');

/** Prints the lines of containerd's configuration and the static pods' manifests that name an image, after their paths. */
export const configuredImagesQuery = ({ node, tracked }: Pick<ExaminedNode, 'node' | 'tracked'>): string[] => [
  ...['grep', '-H', '-E', `${imageLines}|sandbox =`],
  tracked.files.find(({ path }) => path.endsWith('.toml'))?.path ?? '',
  ...tracked.staticPods.map((pod) => manifestPath(node.layout, pod)),
];

/** Parses the outputs of `presentImagesQuery` and `configuredImagesQuery`. */
export function parseImageInventory(present: string, configured: string): ImageInventory {
  const lines = [...configured.matchAll(/^(\/[^:\n]{1,400}):([^\n]*)/gm)];
  return {
    present: new Set(present.split(/\s+/)),
    pause: lines.flatMap(([, , text = '']) => /^[ \t]*sandbox = +["']?(\w[\w./:@-]{0,400})/.exec(text)?.[1] ?? []),
    ofStaticPods: lines.flatMap(([, manifest = '', text = '']) => parseImages(text).map((image) => ({ manifest, image }))),
  };
}

/** The images that a node lacks for its sandboxes, its static pods, and its pods of CoreDNS, kube-proxy and the CNI. */
export function imageFindings(nodes: readonly ExaminedNode[], workloads: Workloads | undefined): Diagnosis[] {
  const addOns = [coreDns, 'daemonset/kube-proxy', nodes[0] && networkDaemonSet(nodes[0].spec)];
  const pods = addOns.flatMap((object) => (workloads && object !== undefined ? findWorkloadPods(workloads, object) : []));
  return nodes.flatMap(({ node: { name: host, hostname, layout }, inspection: { images, running } }) => {
    if (images === undefined) return [];
    // an image that is named by its digest may be stored under any name
    const missing = (names: readonly string[]): string[] =>
      [...new Set(names.filter((name) => !name.includes('@')).map(normalizeImageName))]
        .filter((name) => !images.present.has(name))
        .slice(0, maxFindings)
        .map((name) => hostText().parse(name));
    const ofAddOns = pods.flatMap((pod) => (pod.node === hostname ? pod.images : []));
    const usersOf = (image: string): string[] => {
      const manifests = images.ofStaticPods.flatMap((one) => (normalizeImageName(one.image) === image ? [one.manifest] : []));
      return [...running].filter((pod) => manifests.includes(manifestPath(layout, pod)));
    };
    return [
      ...missing(images.pause).map((what) =>
        critical('works', problem('health.pods-cannot-start', { reason: 'no-pause-image', what }, { host }), {
          affects: 'new-pods',
          blocksReboot: true,
          fix: { kind: 'images', missing: { name: what, staticPods: [...running] } },
        }),
      ),
      ...missing([...images.ofStaticPods.map(({ image }) => image), ...ofAddOns]).map((image) =>
        warning('reboot', problem('health.image-missing', { image }, { host }), {
          mayBeTransient: true,
          fix: { kind: 'images', missing: { name: image, staticPods: usersOf(image) } },
        }),
      ),
    ];
  });
}
