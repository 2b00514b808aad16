import { createHash } from 'node:crypto';
import type { z } from 'zod';
import { runRequestFile } from '../../electron/engine/workspace/journal/request-schema.ts';
import { surveyedHostsFile } from '../../electron/engine/workspace/seen-hosts.ts';
import { clusterRecord } from '../../shared/cluster/record.ts';
import { draftFile } from '../../shared/spec/draft/draft.ts';
import { fieldsOf } from './fields.ts';

/** These formats grow without an edit to their own schema: with each new setting, operation or host fact. */
const derivedFormats = [draftFile, runRequestFile, surveyedHostsFile, clusterRecord];

/** Ignores the order of fields and of their values: values that come from a module's exports are sorted by Node.js, but not by Vitest. */
export function digestOf(format: z.ZodType): string {
  const fields = fieldsOf(format).map((field) => field.replace(/(?<==).*/, (values) => values.split('|').sort().join('|')));
  return createHash('sha256').update(fields.sort().join('\n')).digest('hex');
}

/** The digest of each format's fields, under its newest version. */
export const formatDigests = (): Record<string, string> =>
  Object.fromEntries(derivedFormats.map((format) => [format.shape.schema.options.at(-1) ?? '', digestOf(format)]));
