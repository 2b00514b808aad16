// Everything that needs the texts of the catalogue. The UI loads them after its first page (build/lazy-problem-texts.ts).
import { type FrontEnd, selectMessage, selectMessages } from '../model/front-end-message.ts';
import type { Language } from '../model/language.ts';
import { catalog } from './catalog.ts';
import type { ProblemCode } from './codes.ts';
import type { ProblemKind, ProblemParams, ProblemText } from './define.ts';

interface Described {
  readonly code: ProblemCode;
  readonly params: ProblemParams;
}

const kindOf = (code: ProblemCode): ProblemKind<ProblemParams> => catalog[code] as ProblemKind<ProblemParams>;

function renderText(frontEnd: FrontEnd, { code, params }: Described, language: Language): ProblemText {
  const { what, found, expected, remedies } = kindOf(code)[language](params);
  return {
    what: selectMessage(frontEnd, what),
    found,
    expected: selectMessage(frontEnd, expected),
    remedies: selectMessages(frontEnd, remedies),
  };
}

/** A problem's text in one language, for the command line and for documents. */
export const explain = (p: Described, language: Language): ProblemText => renderText('cli', p, language);

/** A problem's text for the UI, which names pages and buttons instead of commands and options. */
export const explainForUi = (p: Described, language: Language): ProblemText => renderText('ui', p, language);

/** Whether trying again without any change may succeed. */
export const mayRetry = (p: Described): boolean => kindOf(p.code).retry;

export const isNotice = (p: Described): boolean => kindOf(p.code).isNotice === true;
