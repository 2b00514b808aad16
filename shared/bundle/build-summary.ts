import { z } from 'zod';
import { arch } from '../model/scalars.ts';
import { problem } from '../problems/problem-schema.ts';

/**
 * The contents and warnings of a bundle build, for the UI and for `--json`. The keys are released names: `doubts` are the
 * warnings, and `unread` in their description means charts that failed to render.
 */
export const buildSummary = z.strictObject({
  contents: z
    .array(
      z.strictObject({
        kind: z.enum(['manifest', 'chart', 'file']).describe('a `file` is only carried along'),
        name: z.string(),
        images: z.array(z.string()).describe('the images that were bundled for it'),
      }),
    )
    .describe('the manifests, charts and other files in the bundle'),
  candidates: z
    .array(
      z.strictObject({
        image: z.string(),
        source: z.string().describe('the manifest or chart that names it'),
        object: z.string().describe('the kind and name of the object'),
      }),
    )
    .describe('images that an operator may start, and that are not in the bundle'),
  unpinned: z
    .array(z.strictObject({ program: z.string(), version: z.string(), arch, url: z.string() }))
    .describe("programs without a digest in the catalogue: only the server's own checksum was checked"),
  doubts: z.array(problem).describe('the warnings of the build, also for `unread`, `candidates` and `unpinned`'),
});
export type BuildSummary = z.infer<typeof buildSummary>;
