import { z } from 'zod';
import { bundleManifest } from '../model/bundle.ts';
import { digest } from '../model/scalars.ts';
import { problem } from '../problems/problem-schema.ts';
import { call, stream } from './define.ts';
import { path, publicKey } from './scalars.ts';

/** Calls that open and verify bundles (offline installation packages) on the local machine. */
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
  'bundles.verify': stream(z.strictObject({ path }), z.strictObject({ done: z.number(), total: z.number() })),
};
