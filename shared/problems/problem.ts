import type { catalog } from './catalog.ts';
import type { ProblemCode } from './codes.ts';
import type { ProblemKind, ProblemParams, SamplesOf } from './define.ts';

export { isProblemCode, type ProblemCode, problemCodes } from './codes.ts';
export { explain, explainForUi, isNotice, mayRetry } from './explain.ts';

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
