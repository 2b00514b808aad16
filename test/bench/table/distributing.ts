import { type LabNode, shapeOperator } from '../../lab/lab.ts';
import type { Stage } from '../../lab/scenarios/stage.ts';
import { barque, clear, line, type Provisions, provisions, scp } from '../distribute.ts';
import { type Figures, onNewNodes, type Part, repeated, secondsFor, type Tool } from './part.ts';

/** Sends all files to these nodes, and returns the seconds. */
type Send = (to: readonly LabNode[]) => Promise<number>;

function buildPart(tool: Tool, createSender: (stage: Stage, files: Provisions) => Send): Part {
  const measure = (stage: Stage, runs: number): Promise<Figures> =>
    onNewNodes(stage, 5, async (nodes) => {
      const send = createSender(stage, await provisions(stage, nodes));
      const to = (count: number, times: number) =>
        repeated(times, async () => {
          await clear(stage, nodes);
          return await send(nodes.slice(0, count));
        });
      const fast = await to(1, Math.max(runs, 3));
      await shapeOperator(stage.lab, line);
      const one = tool === 'script' ? { 'one-slow': await to(1, runs) } : {};
      return { 'one-fast': fast, ...one, 'eight-slow': await to(8, runs) };
    });
  return { topic: 'distribute', tool, needsLab: true, measure };
}

export const distributing: readonly Part[] = [
  buildPart('barque', (stage, files) => (to) => barque(stage, files, to.length === 1 ? 'direct' : 'chain')),
  buildPart('script', (stage, files) => (to) => secondsFor(() => Promise.all(to.map((node) => scp(stage, node, files))))),
];
