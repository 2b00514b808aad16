import { knownCauses } from '../../../shared/causes/causes.ts';
import type { Language } from '../../../shared/model/language.ts';
import { sentencesFor } from '../../../shared/model/sentence.ts';
import { explainInWindow, problemCodes } from '../../../shared/problems/problem.ts';
import { problemSamples } from '../../../shared/problems/samples.ts';

/** Something that Barque can explain. */
export interface Entry {
  readonly id: string;
  readonly what: string;
  /** Where it comes from: Barque itself, or the output of another program. */
  readonly of: 'barque' | 'others';
  /** Of a problem: what was found and expected in an example. */
  readonly example?: { readonly found: string; readonly expected: string };
  readonly todo: readonly string[];
  /** Of a cause: what to run on the host. */
  readonly commands: readonly string[];
}

/** In place of the names that a message has in it. */
const named = '…';

/** Every problem that Barque reports and every cause that it recognises, with example values. */
export const entriesIn = (language: Language): readonly Entry[] => [
  ...problemCodes.map((code): Entry => {
    const [params = {}] = problemSamples[code];
    const { what, found, expected, remedies } = explainInWindow({ code, params }, language);
    return { id: code, what, of: 'barque', example: { found, expected }, todo: remedies, commands: [] };
  }),
  ...knownCauses.map(({ id, words, commands }): Entry => {
    const { what, todo } = words[language](named, named, named);
    return { id, what, of: 'others', todo: sentencesFor('window', todo), commands: commands?.(named, named, named) ?? [] };
  }),
];
