import { compareVersions } from '../catalog/upgrade-path.ts';
import { type HostLayout, manifestPath } from '../model/host-layout.ts';
import { imagesQuery, parseImageTags } from '../model/text/edited-settings.ts';

export const controlPlanePods = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;

/**
 * Prints the images in a master's static pod manifests. They show the actual version, whatever Barque has recorded, even while
 * the API server is down.
 */
export const controlPlaneQuery = (layout: HostLayout): string[] =>
  imagesQuery(controlPlanePods.map((pod) => manifestPath(layout, pod)));

/** The versions in the output of `controlPlaneQuery`, the oldest first. */
export const parseControlPlaneVersions = (output: string): string[] =>
  parseImageTags(output, controlPlanePods)
    .flatMap((tag) => /^v(\d{1,4}\.\d{1,4}\.\d{1,4})$/.exec(tag)?.[1] ?? [])
    .sort(compareVersions);
