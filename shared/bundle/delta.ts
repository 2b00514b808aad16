import type { BundleManifest } from '../model/bundle.ts';

/** A delta is a bundle of files: the documents of the whole bundle under this prefix, and its new blobs by their digests. */
export const deltaPrefix = 'delta:';

export const isDelta = ({ parts }: BundleManifest): boolean => parts.some(({ name }) => name === `${deltaPrefix}barque.json`);
