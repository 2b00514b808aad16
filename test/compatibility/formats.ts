import { createHash } from 'node:crypto';
import { runRequestFile } from '../../electron/engine/workspace/journal/request-schema.ts';
import { surveyedHostsFile } from '../../electron/engine/workspace/seen-hosts.ts';
import { clusterRecord } from '../../shared/cluster/record.ts';
import { draftFile } from '../../shared/spec/draft/draft.ts';
import { fieldsOf } from './fields.ts';

/** These formats grow without an edit to their own schema: with each new setting, operation or host fact. */
const derivedFormats = [draftFile, runRequestFile, surveyedHostsFile, clusterRecord];

/** The digest of each format's fields, under its newest version. */
export const formatDigests = (): Record<string, string> =>
  Object.fromEntries(
    derivedFormats.map((format) => [
      format.shape.schema.options.at(-1) ?? '',
      createHash('sha256').update(fieldsOf(format).sort().join('\n')).digest('hex'),
    ]),
  );
