import type { Language } from '../../shared/model/language.ts';
import { explainForUi, type Problem } from '../../shared/problems/problem.ts';

/** Formats a problem's expected value as plain text for a form field, without the leading format name and colon. */
export const formatExpected = (problem: Problem, language: Language): string =>
  explainForUi(problem, language)
    .expected.replace(/^(?:an? [A-Za-z ]+: |[\p{L} ]+：)/u, '')
    .replace(/`([^`]*)`/g, '“$1”')
    .replace(/^[a-z]/, (letter) => letter.toUpperCase());
