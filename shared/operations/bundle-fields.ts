import { z } from 'zod';
import { acceptance } from '../spec/draft/draft.ts';
import { digest } from '../model/scalars.ts';

/** An operation needs a bundle if its request has these fields. The runner then opens the bundle, and checks its signature. */
export const bundleFields = {
  /** The path of the bundle. */
  bundle: z.string(),
  /** The digest of the bundle's manifest, which the runner adds once it has opened the bundle. */
  manifest: digest.optional(),
  /** The preflight blockers that the operator has accepted. */
  accepted: z.array(acceptance),
};
export type BundleFields = z.infer<z.ZodObject<typeof bundleFields>>;

export const needsBundle = <R extends object>(
  request: R,
): request is Extract<R, { bundle?: string | undefined }> & BundleFields => 'bundle' in request && request.bundle !== undefined;
