import { prepareDeployment } from '../deploy-once.ts';
import { mergeFigures, type Part, repeatRuns, tools } from './part.ts';

export const deployParts: readonly Part[] = tools.map((tool) => ({
  topic: 'deploy',
  tool,
  needsLab: true,
  measure: async (stage, runs) => mergeFigures(await repeatRuns(runs, await prepareDeployment(stage, tool))),
}));
