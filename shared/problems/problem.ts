import type { Language } from '../model/language.ts';
import { type FrontEnd, selectMessage, selectMessages } from '../model/front-end-message.ts';
import { catalog } from './catalog.ts';
import type { ProblemKind, ProblemParams, ProblemText, SamplesOf } from './define.ts';

export type ProblemCode = keyof typeof catalog;
/** Whether this version of Barque knows a problem code; a journal may be from another version. */
export const isProblemCode = (code: string): code is ProblemCode => Object.hasOwn(catalog, code);
/** Every problem code of this version. */
export const problemCodes: readonly ProblemCode[] = Object.keys(catalog).filter(isProblemCode);
type ParamsOf<C extends ProblemCode> = (typeof catalog)[C] extends ProblemKind<infer P> ? P : never;
export type ProblemSamples = SamplesOf<typeof catalog>;

/** An error as data: it can be stored, sent, and explained in either language (`explain`). */
export interface Problem {
  readonly code: ProblemCode;
  readonly params: ProblemParams;
  /** The host on which it happened, by its name in the spec. */
  readonly host?: string | undefined;
  /** Output of a host or a command, limited in size and without control characters. */
  readonly evidence?: readonly string[] | undefined;
}

/** Creates a problem with the parameters that its kind declares. */
export function problem<C extends ProblemCode>(
  code: C,
  params: ParamsOf<C>,
  where: { host?: string | undefined; evidence?: readonly string[] | undefined } = {},
): Problem {
  return { code, params, ...where };
}

const kindOf = (code: ProblemCode): ProblemKind<ProblemParams> => catalog[code] as ProblemKind<ProblemParams>;

function renderText(frontEnd: FrontEnd, { code, params }: Problem, language: Language): ProblemText {
  const { what, found, expected, remedies } = kindOf(code)[language](params);
  return {
    what: selectMessage(frontEnd, what),
    found,
    expected: selectMessage(frontEnd, expected),
    remedies: selectMessages(frontEnd, remedies),
  };
}

/** A problem's text in one language, for the command line and for documents. */
export const explain = (p: Problem, language: Language): ProblemText => renderText('cli', p, language);

/** A problem's text for the UI, which names pages and buttons instead of commands and options. */
export const explainForUi = (p: Problem, language: Language): ProblemText => renderText('ui', p, language);

/** Whether trying again without any change may succeed. */
export const mayRetry = (p: Problem): boolean => kindOf(p.code).retry;

export const isNotice = (p: Problem): boolean => kindOf(p.code).isNotice === true;

/** An exception that carries problems. Users see only the problems, never the message. */
export class ProblemError extends Error {
  override readonly name = 'ProblemError';
  readonly problems: readonly [Problem, ...Problem[]];

  constructor(first: Problem, ...more: Problem[]) {
    super([first, ...more].map((p) => `${p.host ?? '-'} ${p.code}`).join(', '));
    this.problems = [first, ...more];
  }
}

/** Throws all problems as one exception, if there are any. @throws {ProblemError} */
export function throwAll([first, ...more]: readonly Problem[]): void {
  if (first) throw new ProblemError(first, ...more);
}
