import type { LabNode } from '../../lab/lab.ts';
import { applyAgain } from '../../lab/scenarios/deploy.ts';
import type { Stage } from '../../lab/scenarios/stage.ts';
import { byBarque, byScript, endOf, size } from '../deploy.ts';
import { onNewNodes, type Part, quickRuns, repeated } from './part.ts';

const repeatDeployment = <T>(stage: Stage, runs: number, work: (stage: Stage, nodes: readonly LabNode[]) => Promise<T>) =>
  repeated(runs, () => onNewNodes(stage, size.workers, (nodes) => work(stage, nodes)));

async function deployAndReapply(stage: Stage, nodes: readonly LabNode[]) {
  const run = await byBarque(stage, nodes);
  return { deploy: endOf(run), whole: run.whole, again: await repeated(quickRuns, () => applyAgain(stage, run.operator)) };
}

export const deploying: readonly Part[] = [
  {
    topic: 'deploy',
    tool: 'barque',
    needsLab: true,
    measure: async (stage, runs) => {
      const all = await repeatDeployment(stage, runs, deployAndReapply);
      return {
        deploy: all.map(({ deploy }) => deploy),
        'deploy-and-tests': all.map(({ whole }) => whole),
        again: all.flatMap(({ again }) => again),
      };
    },
  },
  {
    topic: 'deploy',
    tool: 'script',
    needsLab: true,
    measure: async (stage, runs) => ({ deploy: (await repeatDeployment(stage, runs, byScript)).map(endOf) }),
  },
];
