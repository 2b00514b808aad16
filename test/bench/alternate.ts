import type { Stage } from '../lab/scenarios/stage.ts';
import { formatRatio, median, row, seconds, table } from './figures.ts';
import { type Figure, type Figures, mergeFigures, type Prepare, type Tool } from './table/part.ts';
import { describeOrigin, saveResult } from './table/results.ts';

/**
 * Measures a topic with each tool in alternation, on new nodes each time. The figures are recorded after every run, and a run that
 * fails does not stop the others.
 */
export const alternate =
  (topic: string, prepare: Prepare, times: number, tools: readonly Tool[]) =>
  async (stage: Stage): Promise<void> => {
    const origin = describeOrigin();
    const measurements = new Map<Tool, () => Promise<Figures>>();
    for (const tool of tools) measurements.set(tool, await prepare(stage, tool));
    const results = new Map<Tool, Figures>();
    for (let time = 1; time <= times; time++)
      for (const [tool, measure] of measurements)
        await stage.check(`${tool}, run ${time}`, async () => {
          const figures = mergeFigures([results.get(tool) ?? {}, await measure()]);
          results.set(tool, figures);
          saveResult(`${topic}:${tool}`, { ...origin, figures });
        });
    stage.say(`\n${formatReport(results)}`);
  };

function formatReport(results: ReadonlyMap<Tool, Figures>): string {
  const rows = [...results].flatMap(([tool, figures]) =>
    Object.entries(figures).map(([figure, runs = []]) =>
      row(
        `${tool}: ${figure}`,
        ...[median(runs), Math.min(...runs), Math.max(...runs)].map(seconds),
        String(runs.length),
        tool === 'barque' ? '' : formatRatio(results.get('barque')?.[figure as Figure] ?? [], runs),
      ),
    ),
  );
  return table([row('', 'median', 'min', 'max', 'runs', "Barque's ratio"), ...rows]);
}
