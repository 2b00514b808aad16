import type { Stage } from '../lab/scenarios/stage.ts';
import { prepareDeployment } from './deploy-once.ts';
import { formatRatio, median, row, seconds, table } from './figures.ts';
import { deploymentGoals } from './table/page.ts';
import { type Figure, type Figures, mergeFigures, type Tool } from './table/part.ts';
import { describeOrigin, saveResult } from './table/results.ts';

/**
 * Deploys the same cluster with each tool in alternation, on new nodes each time. The figures are recorded after every run, and a
 * run that fails does not stop the others.
 */
export const deploy =
  (times: number, tools: readonly Tool[]) =>
  async (stage: Stage): Promise<void> => {
    const origin = describeOrigin();
    const deployers = new Map<Tool, () => Promise<Figures>>();
    for (const tool of tools) deployers.set(tool, await prepareDeployment(stage, tool));
    const results = new Map<Tool, Figures>();
    for (let time = 1; time <= times; time++)
      for (const [tool, deployOnce] of deployers)
        await stage.check(`${tool}, run ${time}`, async () => {
          const figures = mergeFigures([results.get(tool) ?? {}, await deployOnce()]);
          results.set(tool, figures);
          saveResult(`deploy:${tool}`, { ...origin, figures });
        });
    stage.say(`\n${formatReport(results)}`);
  };

function formatReport(results: ReadonlyMap<Tool, Figures>): string {
  const rows = [...results].flatMap(([tool, figures]) =>
    Object.entries(figures).map(([figure, runs = []]) =>
      row(
        `${tool}: ${figure}`,
        seconds(median(runs)),
        seconds(Math.min(...runs)),
        seconds(Math.max(...runs)),
        String(runs.length),
      ),
    ),
  );
  const ratioTo = (tool: Tool, figure: Figure, goal: number) =>
    formatRatio(results.get('barque')?.[figure] ?? [], results.get(tool)?.[figure] ?? [], goal);
  return [
    table([row('', 'median', 'min', 'max', 'runs'), ...rows]),
    `wall time, barque to script: ${ratioTo('script', 'deploy', deploymentGoals.wall)}`,
    `critical path, barque to release: ${ratioTo('release', 'critical-path', deploymentGoals.criticalPath)}`,
  ].join('\n');
}
