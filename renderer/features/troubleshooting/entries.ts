import { knownCauses } from '../../../shared/causes/causes.ts';
import type { Language } from '../../../shared/model/language.ts';
import { selectMessages } from '../../../shared/model/front-end-message.ts';
import { explainForUi, problemCodes } from '../../../shared/problems/problem.ts';
import { problemSamples } from '../../../shared/problems/samples.ts';
import { parseSearchTerms } from '../handbook/synonyms.ts';

/** An entry of the troubleshooting page: a problem or a known cause. */
export interface Entry {
  readonly id: string;
  readonly title: string;
  /** Where it comes from: Barque itself, or the output of another program. */
  readonly source: 'barque' | 'third-party';
  /** For a problem: example values of what was found and expected. */
  readonly example?: { readonly found: string; readonly expected: string };
  readonly remedies: readonly string[];
  /** For a cause: the commands to run on the host. */
  readonly commands: readonly string[];
}

/** Stands in for the names captured from a log line. */
const placeholder = '…';

/** Every problem that Barque reports and every cause that it recognises, with example values. */
export const listEntries = (language: Language): readonly Entry[] => [
  ...problemCodes.map((code): Entry => {
    const [params = {}] = problemSamples[code];
    const { what: title, found, expected, remedies } = explainForUi({ code, params }, language);
    return { id: code, title, source: 'barque', example: { found, expected }, remedies, commands: [] };
  }),
  ...knownCauses.map(({ id, messages, commands }): Entry => {
    const { what: title, remedies } = messages[language](placeholder, placeholder, placeholder);
    return {
      id,
      title,
      source: 'third-party',
      remedies: selectMessages('ui', remedies),
      commands: commands?.(placeholder, placeholder, placeholder) ?? [],
    };
  }),
];

/** The entries that contain every word of a query, or a synonym; all of them for an empty query. */
export function findEntries(entries: readonly Entry[], query: string): readonly Entry[] {
  const terms = parseSearchTerms(query);
  return entries.filter(({ id, title, example, remedies, commands }) => {
    const text = [id, title, example?.found, example?.expected, ...remedies, ...commands].join(' ').toLowerCase();
    return terms.every((words) => words.some((word) => text.includes(word)));
  });
}
