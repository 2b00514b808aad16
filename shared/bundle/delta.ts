import type { BundleManifest } from '../model/bundle.ts';

/** A delta bundle has only file parts: the full bundle's documents under this prefix, and its new blobs named by digest. */
export const deltaPrefix = 'delta:';

export const isDelta = ({ parts }: BundleManifest): boolean => parts.some(({ name }) => name === `${deltaPrefix}barque.json`);
