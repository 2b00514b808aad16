import { checks } from '../../../shared/preflight/all.ts';
import { signatureCheck } from '../../../shared/preflight/signature.ts';
import type { Language } from '../../../shared/model/language.ts';

/** Every check that the page shows: the engine's of the signature, and those that it makes itself. */
export const namedChecks = [signatureCheck, ...checks];

export const nameOfCheck = (check: string, language: Language): string =>
  namedChecks.find(({ id }) => id === check)?.name[language] ?? check;
