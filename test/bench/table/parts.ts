import { newClusterWorkload, joinWorkload } from '../plan.ts';
import { clusterParts } from './on-new-nodes.ts';
import { distributionParts } from './distributing.ts';
import { startupParts } from './launching.ts';
import { noopSteps } from './noop-steps.ts';
import { nameOf, type Part, quickRuns, repeatRuns, measureSeconds } from './part.ts';

const thousand = { masters: 3, workers: 997 };
const timeRuns = (work: () => number) => repeatRuns(quickRuns, () => measureSeconds(work));

const planning: Part = {
  topic: 'plan',
  tool: 'barque',
  needsLab: false,
  measure: async () => ({
    'plan-new': await timeRuns(newClusterWorkload(thousand)),
    'plan-join': await timeRuns(joinWorkload(thousand)),
  }),
};

export const parts: readonly Part[] = [...clusterParts, ...distributionParts, ...noopSteps, planning, ...startupParts];

/** Selects parts by `deploy`, `script` or `deploy:script`; all without a selector. @throws {TypeError} for an unknown selector */
export function selectParts(selectors: readonly string[]): Part[] {
  const matches = (part: Part, selector: string) => [part.topic, part.tool, nameOf(part)].includes(selector);
  const unknown = selectors.filter((selector) => !parts.some((part) => matches(part, selector)));
  if (unknown.length > 0) throw new TypeError(`no part '${unknown.join(', ')}'; there are ${parts.map(nameOf).join(', ')}`);
  return parts.filter((part) => selectors.length === 0 || selectors.some((selector) => matches(part, selector)));
}
