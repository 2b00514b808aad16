import { type LabNode, shapeOperator } from '../../lab/lab.ts';
import type { Stage } from '../../lab/scenarios/stage.ts';
import { sendByBarque, clearNodes, slowLink, type DistributionInputs, prepareInputs, sendByScp } from '../distribute.ts';
import { type Figures, onNewNodes, type Part, repeatRuns, measureSeconds, type Tool } from './part.ts';

/** Sends all files to these nodes, and returns the seconds. */
type Send = (to: readonly LabNode[]) => Promise<number>;

function buildPart(tool: Tool, createSender: (stage: Stage, files: DistributionInputs) => Send): Part {
  const measure = (stage: Stage, runs: number): Promise<Figures> =>
    onNewNodes(stage, 5, async (nodes) => {
      const send = createSender(stage, await prepareInputs(stage, nodes));
      const to = (count: number, times: number) =>
        repeatRuns(times, async () => {
          await clearNodes(stage, nodes);
          return await send(nodes.slice(0, count));
        });
      const fast = await to(1, Math.max(runs, 3));
      await shapeOperator(stage.lab, slowLink);
      const one = tool === 'script' ? { 'one-slow': await to(1, runs) } : {};
      return { 'one-fast': fast, ...one, 'eight-slow': await to(8, runs) };
    });
  return { topic: 'distribute', tool, needsLab: true, measure };
}

export const distributionParts: readonly Part[] = [
  buildPart('barque', (stage, files) => (to) => sendByBarque(stage, files, to.length === 1 ? 'direct' : 'chain')),
  buildPart(
    'script',
    (stage, files) => (to) => measureSeconds(() => Promise.all(to.map((node) => sendByScp(stage, node, files)))),
  ),
];
