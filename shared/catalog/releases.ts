import { z } from 'zod';
import data from './releases.json' with { type: 'json' };

const version = z.string().regex(/^v?\d+(\.\d+)*(-[a-z0-9]+)?$/);

/** One minor version of Kubernetes (1.34) and the versions that belong to it. */
export const release = z.strictObject({
  minor: z.int().min(30),
  /** The newest patch version in the catalogue. */
  newest: z.int().min(0),
  /** The last day of upstream's support (https://kubernetes.io/releases/). */
  endOfLife: z.iso.date(),
  /**
   * The minimum kernel (`least`) of kubeadm's own check (k8s.io/system-validators), and what happens on an older one (`below`):
   * up to 1.33 kubeadm refuses, from 1.34 on it warns.
   */
  kernel: z.strictObject({ least: z.string().regex(/^\d+\.\d+$/), below: z.enum(['refused', 'warned']) }),
  /** The minimum cgroup version: the kubelet refuses v1 from 1.35 on, unless `failCgroupV1: false` is set. */
  cgroup: z.enum(['v1', 'v2']),
  /** The images of `kubeadm config images list`, by the first patch version that uses them (kubeadm's constants.go). */
  images: z.array(z.strictObject({ from: z.int().min(0), etcd: version, coredns: version, pause: version })).min(1),
  programs: z.strictObject({ containerd: version, runc: version, cni: version, crictl: version, helm: version }),
});
export type Release = z.infer<typeof release>;

export const catalogData = z.strictObject({
  /** The newest Kubernetes version deployed in the test lab, by its `smoke` scenario. A test compares it with the results. */
  default: version,
  releases: z.array(release),
  /** Tags of images that are the same for every version of Kubernetes. */
  images: z.strictObject({
    flannel: version,
    flannelCni: version,
    busybox: version,
    calico: version,
    cilium: version,
    localPath: version,
    metallb: version,
    nfs: version,
    metricsServer: version,
    traefik: version,
    gatewayApi: version,
    prometheus: version,
    alertmanager: version,
    nodeExporter: version,
    velero: version,
    veleroS3: version,
    nvidia: version,
  }),
});

/** The catalogue; `build/catalog.ts` updates it. */
export const { default: defaultVersion, releases, images: tags } = catalogData.parse(data);

/** The release of a Kubernetes version such as 1.34.4; undefined if the catalogue does not have it. */
export function findRelease(kubernetes: string): (Release & { readonly patch: number }) | undefined {
  const [, minor, patch] = /^1\.(\d+)\.(\d+)$/.exec(kubernetes)?.map(Number) ?? [];
  const match = releases.find((one) => one.minor === minor);
  return match && patch !== undefined && patch <= match.newest ? { ...match, patch } : undefined;
}

/** The newest patch version of a release. */
export const latestPatchVersion = ({ minor, newest }: Release): string => `1.${minor}.${newest}`;

/** The image tags that this version of kubeadm uses. */
export function kubeadmTags({ images, patch }: Release & { readonly patch: number }) {
  const match = images.findLast(({ from }) => from <= patch);
  if (!match) throw new Error(`the catalogue has no image tags for patch version ${patch}`);
  return match;
}
