import type { Language } from '../../model/language.ts';
import { describeUnmetCondition } from '../../problems/unmet.ts';

/** Formats a step's first unmet conditions for its `step-waiting` event, one per line. */
export const waitingFor = (unmet: readonly string[]): string => unmet.slice(0, 5).join('\n');

const separator = { en: ', ', zh: '、' } as const;

/** Localises what a step waits for; command output is shown unchanged. */
export const describeWaiting = (what: string, language: Language): string =>
  what
    .split('\n')
    .map((line) => describeUnmetCondition(line, language))
    .join(separator[language]);
