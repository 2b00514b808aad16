import { z } from 'zod';
import { json, namespace, releaseName } from '../../model/scalars.ts';

const text = z.string().min(1).max(500);
/** One text for both languages, or one for each. */
export const label = z.union([text, z.strictObject({ en: text, zh: text })]);

/** A value of a chart that each site chooses. */
export const releaseSetting = z.strictObject({
  /** What the site calls it; unique in the release. */
  name: z.string().regex(/^[A-Za-z][A-Za-z0-9_.-]{0,127}$/),
  /** The chart component that gets it, and the keys that lead to it in the values. */
  component: releaseName,
  path: z.array(z.string().min(1).max(253)).min(1).max(16),
  label: label.optional(),
  /** Whether a site must give it. */
  required: z.boolean(),
  /** Its part of the chart's `values.schema.json`; without one, only the `type` of its default. */
  schema: z.record(z.string(), json),
  /** The value if the site gives none. */
  default: json.optional(),
});

/** A Kubernetes Secret that exists before the first pod starts. Its values are the site's, and never in a release. */
export const releaseSecret = z.strictObject({
  name: z.string().regex(/^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$/),
  namespace,
  keys: z
    .array(
      z.strictObject({
        key: z.string().regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/),
        label: label.optional(),
        /** Whether it is generated once if the site gives none; otherwise it is asked for. */
        generate: z.boolean(),
      }),
    )
    .min(1)
    .max(50),
});

export type ReleaseSetting = z.infer<typeof releaseSetting>;
