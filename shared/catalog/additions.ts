import { z } from 'zod';
import data from './additions.json' with { type: 'json' };
import { removal } from './removals.ts';

/**
 * The feature gates, admission plugins and flags that each minor version adds, according to its `--help` output. The first
 * entry includes all older names. An entry has the same fields as one of removals.ts.
 */
export const addition = removal.pick({ minor: true, gates: true, admissionPlugins: true, flags: true });
export type Addition = z.infer<typeof addition>;

/** In the order of the minor versions; `build/additions.ts` writes them. They may end before the catalogue's newest release. */
export const additions: readonly Addition[] = z.array(addition).parse(data);
