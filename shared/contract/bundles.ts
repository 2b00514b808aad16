import { z } from 'zod';
import { bundleManifest } from '../model/bundle.ts';
import { digest } from '../model/scalars.ts';
import { problem } from '../problems/problem-schema.ts';
import { call, stream } from './define.ts';
import { path, publicKey } from './scalars.ts';

const progress = { done: z.number(), total: z.number() };
const progressItem = z.strictObject({ type: z.literal('progress'), ...progress });

/** Calls that open, verify and repack bundles (offline installation packages) on the local machine. */
export const bundles = {
  /**
   * Reads and checks the manifest; accepted preflight blockers refer to the bundle by its digest. Everything else is computed
   * from the manifest (shared/bundle). The manifest's fields are repeated at the top level, as in the first release.
   */
  'bundles.open': call(z.strictObject({ path }), bundleManifest.extend({ manifest: bundleManifest, digest })),
  /** The keys that signed the bundle, each with whether the operator trusts it. */
  'bundles.signers': call(z.strictObject({ path }), z.array(z.strictObject({ key: publicKey, trusted: z.boolean() }))),
  /** The signature's problems: none if a trusted key signed the bundle, or for a practice bundle on a simulated cluster. */
  'bundles.signatureProblems': call(z.strictObject({ path, practice: z.boolean() }), z.array(problem)),
  /**
   * Verifies the hash of every blob, and decompresses the binaries if no trusted key signed the bundle. Ends when everything is
   * correct. @throws `bundle.*`
   */
  'bundles.verify': stream(z.strictObject({ path }), z.strictObject(progress)),
  /**
   * Writes a bundle again, as one file or in parts of `split` bytes. With `base`, the earlier bundle, it writes the delta to that
   * bundle, or joins the delta at `path` with it. Existing files are replaced. @throws `bundle.*`
   */
  'bundles.write': stream(
    z.strictObject({
      path,
      base: z.strictObject({ path, to: z.enum(['delta', 'join']) }).optional(),
      out: path,
      split: z
        .int()
        .min(1 << 20)
        .optional(),
    }),
    z.discriminatedUnion('type', [progressItem, z.strictObject({ type: z.literal('written'), files: z.array(path) })]),
  ),
  /**
   * Pushes images of a bundle to the external registry of a spec: those that are named, or all. What the registry has already is
   * not sent again. @throws `bundle.*`, `secrets.missing`, `check.registry`
   */
  'bundles.push': stream(
    z.strictObject({ dir: path, spec: z.string(), path, images: z.array(z.string()).optional(), allowUnsigned: z.boolean() }),
    z.discriminatedUnion('type', [
      progressItem,
      z.strictObject({ type: z.literal('pushed'), images: z.int(), sent: z.number(), present: z.number() }),
    ]),
  ),
};
