import type { PerFrontEnd, FrontEndMessage } from '../model/front-end-message.ts';

/** The text of a problem: what happened, what was found, what was expected, and what to do. */
export interface ProblemText {
  readonly what: string;
  readonly found: string;
  readonly expected: string;
  readonly remedies: readonly string[];
}

/** A problem's text as it is declared: parts of it may differ between the CLI and the UI. */
export interface ProblemMessages {
  readonly what: string | PerFrontEnd;
  readonly found: string;
  readonly expected: string | PerFrontEnd;
  readonly remedies: readonly FrontEndMessage[];
}

/** The parameters of a problem: plain data, so that it can be stored in a journal and sent to another process. */
export type ProblemParams = Readonly<Record<string, string | number | readonly string[]>>;

/** A kind of problem: its texts in both languages, and whether simply trying again may help. */
export interface ProblemKind<P extends ProblemParams> {
  readonly retry: boolean;
  /** Marks a notice about consequences rather than a fault: `found` and `expected` are sentences, shown without labels. */
  readonly isNotice?: true;
  readonly en: (params: P) => ProblemMessages;
  readonly zh: (params: P) => ProblemMessages;
}

/** Declares a kind of problem; the type of its parameters is the same for both languages. */
export const kind = <P extends ProblemParams>(texts: ProblemKind<P>): ProblemKind<P> => texts;

/** Realistic parameters for each of these kinds, for the handbook and for tests; several if the text depends on them. */
export type SamplesOf<Kinds> = { readonly [C in keyof Kinds]: Kinds[C] extends ProblemKind<infer P> ? readonly P[] : never };

/** Joins a list as text, with `、` in Chinese. */
export const list = (items: readonly string[], separator = ', '): string => items.join(separator);

/** Names a secret by its key in the vault. A bare quoted name after “password” would read like the password itself. */
export const savedAs = (secret: string, language: 'en' | 'zh'): string =>
  secret === '' ? '' : language === 'en' ? ` (saved as \`${secret}\`)` : `（已保存为 \`${secret}\`）`;
