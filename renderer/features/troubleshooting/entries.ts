import { knownCauses } from '../../../shared/causes/causes.ts';
import type { Language } from '../../../shared/model/language.ts';
import { sentencesFor } from '../../../shared/model/sentence.ts';
import { explainInWindow, problemCodes } from '../../../shared/problems/problem.ts';
import { problemSamples } from '../../../shared/problems/samples.ts';

/** An entry of the troubleshooting page: a problem or a known cause. */
export interface Entry {
  readonly id: string;
  readonly what: string;
  /** Where it comes from: Barque itself, or the output of another program. */
  readonly of: 'barque' | 'others';
  /** For a problem: example values of what was found and expected. */
  readonly example?: { readonly found: string; readonly expected: string };
  readonly todo: readonly string[];
  /** For a cause: the commands to run on the host. */
  readonly commands: readonly string[];
}

/** Stands in for the names captured from a log line. */
const placeholder = '…';

/** Every problem that Barque reports and every cause that it recognises, with example values. */
export const entriesIn = (language: Language): readonly Entry[] => [
  ...problemCodes.map((code): Entry => {
    const [params = {}] = problemSamples[code];
    const { what, found, expected, remedies } = explainInWindow({ code, params }, language);
    return { id: code, what, of: 'barque', example: { found, expected }, todo: remedies, commands: [] };
  }),
  ...knownCauses.map(({ id, words, commands }): Entry => {
    const { what, todo } = words[language](placeholder, placeholder, placeholder);
    return {
      id,
      what,
      of: 'others',
      todo: sentencesFor('window', todo),
      commands: commands?.(placeholder, placeholder, placeholder) ?? [],
    };
  }),
];
