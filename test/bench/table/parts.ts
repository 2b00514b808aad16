import { creating, joining } from '../plan.ts';
import { deploying } from './deploying.ts';
import { distributing } from './distributing.ts';
import { launching } from './launching.ts';
import { noopSteps } from './noop-steps.ts';
import { nameOf, type Part, quickRuns, repeated, secondsFor } from './part.ts';

const thousand = { masters: 3, workers: 997 };
const timesOf = (work: () => number) => repeated(quickRuns, () => secondsFor(work));

const planning: Part = {
  topic: 'plan',
  tool: 'barque',
  needsLab: false,
  measure: async () => ({ 'plan-new': await timesOf(creating(thousand)), 'plan-join': await timesOf(joining(thousand)) }),
};

export const parts: readonly Part[] = [...deploying, ...distributing, ...noopSteps, planning, ...launching];

/** The parts for words such as `deploy`, `script` or `deploy:script`; all for none. @throws {TypeError} for an unknown word */
export function partsFor(words: readonly string[]): Part[] {
  const isMeant = (part: Part, word: string) => [part.topic, part.tool, nameOf(part)].includes(word);
  const unknown = words.filter((word) => !parts.some((part) => isMeant(part, word)));
  if (unknown.length > 0) throw new TypeError(`no part '${unknown.join(', ')}'; there are ${parts.map(nameOf).join(', ')}`);
  return parts.filter((part) => words.length === 0 || words.some((word) => isMeant(part, word)));
}
