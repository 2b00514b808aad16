import { repositories as r } from '../catalog/repositories.ts';
import type { IntermediateVersions } from '../catalog/upgrade-path.ts';
import type { PublishedImage } from './published.ts';

const licence = 'Apache-2.0';

export const controlPlaneImages = (version: string): string[] =>
  [r.apiServer, r.controllerManager, r.scheduler].map((repository) => `${repository}:v${version}`);

/** kubeadm's image name for a version of etcd. */
export const etcdImage = (version: string): string => `${r.etcd}:${version}-0`;

/** The images of an upgrade's intermediate versions. Kubelets, kube-proxy and CoreDNS skip those versions. */
export const intermediateImages = ({ kubernetes, etcd }: IntermediateVersions): PublishedImage[] => [
  ...kubernetes.flatMap(controlPlaneImages).map((name) => ({ name, licence })),
  // Kubernetes publishes only some versions of etcd; etcd's own image has its binaries at the same paths
  ...(etcd === undefined ? [] : [{ name: etcdImage(etcd), licence, from: `quay.io/coreos/etcd:v${etcd}` }]),
];

/** The kubeadm and etcd binaries of the intermediate versions. Other binaries in the same download (etcdctl) are left out. */
export const listIntermediateBinaries = ({
  kubernetes,
  etcd,
}: IntermediateVersions): { readonly name: string; readonly version: string }[] => [
  ...kubernetes.map((version) => ({ name: 'kubeadm', version })),
  ...(etcd === undefined ? [] : [{ name: 'etcd', version: etcd }]),
];
