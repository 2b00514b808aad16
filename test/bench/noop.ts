import { join } from 'node:path';
import { z } from 'zod';
import { inLab } from '../lab/lab.ts';
import { checkReapplyIsNoOp, deploy } from '../lab/scenarios/deploy.ts';
import type { Cluster } from '../lab/scenarios/verify-cluster.ts';
import type { Stage } from '../lab/scenarios/stage.ts';
import { median, milliseconds, row, seconds, table } from './figures.ts';

/** Measures an apply without changes. Goals: 1 s for a whole apply, 1 s for 60 resources on each of four nodes. */
export const noop =
  (runs: number) =>
  async (stage: Stage): Promise<void> =>
    measureNoop(stage, await deploy(stage, { as: 'root' }), runs);

/** Needs a deployed cluster. */
export async function measureNoop(stage: Stage, { operator, nodes }: Cluster, runs: number): Promise<void> {
  const applies: number[] = [];
  for (let run = 0; run < runs; run++) applies.push(await checkReapplyIsNoOp(stage, operator));
  const batches = await stage.step('observe 60 unchanged resources on each node', async () => {
    const script = join(import.meta.dirname, 'observe-batch.ts');
    const files = [operator.specFile, join(operator.workspace, 'known_hosts'), operator.secrets];
    const argv = [process.execPath, '--import', 'tsx', script, ...files, String(runs)];
    return z.array(z.number()).parse(JSON.parse(await inLab(stage.lab, argv, { signal: stage.signal })));
  });
  const headers = Array.from({ length: runs }, (_, i) => `run ${i + 1}`);
  const rows = [
    row('', ...headers, 'median'),
    row('applied again', ...applies.map(seconds), seconds(median(applies))),
    row(`${nodes.length} x 60 resources`, ...batches.map(milliseconds), milliseconds(median(batches))),
  ];
  stage.say(`\n${table(rows)}`);
}
