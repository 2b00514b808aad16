import { repositories as r } from '../catalog/repositories.ts';
import type { ComponentImage } from '../components/component.ts';
import { endpointChoices, componentImages, type NetworkId } from '../components/chosen.ts';
import { kubeadmTags, type Release, tags } from '../catalog/releases.ts';

/** A container image that a bundle build downloads from an upstream registry. */
export interface PublishedImage {
  /** With its tag. */
  readonly name: string;
  /** The upstream name, if it differs from `name`. */
  readonly from?: string;
  /** SPDX's identifier. */
  readonly licence: string;
}

const image = (repository: string, tag: string, licence = 'Apache-2.0'): PublishedImage => ({
  name: `${repository}:${tag}`,
  licence,
});

/** Selects the images of a component that are published upstream. */
export const selectPublishedImages = (images: readonly ComponentImage[]): PublishedImage[] =>
  images.flatMap(({ repository, published }) => (published ? [image(repository, published.tag, published.licence)] : []));

/**
 * The upstream images for a cluster of this version: those of kubeadm, the CNI, every kind of endpoint, and the health checks.
 */
export function publishedImages(release: Release & { readonly patch: number }, network: NetworkId): PublishedImage[] {
  const { etcd, coredns, pause } = kubeadmTags(release);
  const kubernetes = `v1.${release.minor}.${release.patch}`;
  return [
    ...[r.apiServer, r.controllerManager, r.scheduler, r.proxy].map((repository) => image(repository, kubernetes)),
    image(r.pause, pause),
    image(r.coredns, coredns),
    image(r.etcd, etcd),
    ...selectPublishedImages([...componentImages(network), ...endpointChoices.flatMap(({ images }) => images)]),
    image(r.busybox, tags.busybox, 'GPL-2.0-only'),
  ];
}
