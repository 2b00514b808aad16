import type { LabNode } from '../../lab/lab.ts';
import { checkReapplyIsNoOp } from '../../lab/scenarios/deploy.ts';
import type { Stage } from '../../lab/scenarios/stage.ts';
import { deployByBarque, deployByScript, secondsUntilReady, size } from '../deploy.ts';
import { onNewNodes, type Part, quickRuns, repeatRuns } from './part.ts';

const repeatDeployment = <T>(stage: Stage, runs: number, work: (stage: Stage, nodes: readonly LabNode[]) => Promise<T>) =>
  repeatRuns(runs, () => onNewNodes(stage, size.workers, (nodes) => work(stage, nodes)));

async function deployAndReapply(stage: Stage, nodes: readonly LabNode[]) {
  const run = await deployByBarque(stage, nodes);
  return {
    deploy: secondsUntilReady(run),
    whole: run.total,
    again: await repeatRuns(quickRuns, () => checkReapplyIsNoOp(stage, run.operator)),
  };
}

export const deployParts: readonly Part[] = [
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
    measure: async (stage, runs) => ({ deploy: (await repeatDeployment(stage, runs, deployByScript)).map(secondsUntilReady) }),
  },
];
