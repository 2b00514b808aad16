// Measures, in the lab's network, how long the engine takes to observe 60 unchanged resources on each node of a spec, in parallel
// over open connections: observe-batch.ts SPEC KNOWN_HOSTS SECRETS RUNS. Prints the milliseconds of each run as JSON.
import type { Resource } from '../../shared/plan/resources/resource.ts';
import type { Fleet } from '../../electron/engine/hosts/fleet.ts';
import type { Node } from '../../electron/engine/node/node.ts';
import { readSysctls } from '../../electron/engine/node/verbs.ts';
import { reconcile } from '../../electron/engine/resources/reconcile.ts';
import type { ResourceContext } from '../../electron/engine/resources/context.ts';
import { observeAll } from '../../electron/engine/resources/observe.ts';
import { buildBatch, sysctlKeys } from './batch.ts';
import { connectLabNodes, readSpecFile } from './lab-fleet.ts';

const [specFile = '', knownHosts = '', secretsFile = '', runs = ''] = process.argv.slice(2);
const { signal } = new AbortController();

const fleet = await connectLabNodes(await readSpecFile(specFile), knownHosts, secretsFile, signal);
try {
  process.stdout.write(`${JSON.stringify(await measure(fleet, Number(runs)))}\n`);
} finally {
  await fleet.close();
}

async function measure({ nodes }: Fleet, times: number): Promise<number[]> {
  const work = await Promise.all(
    [...nodes.values()].map(async (node) => {
      const [currentValues] = await node.request([readSysctls(sysctlKeys)], signal);
      const resources: readonly Resource[] = buildBatch(currentValues);
      const context = buildContext(node);
      await reconcile(resources, context);
      return { resources, context };
    }),
  );
  const durations: number[] = [];
  for (let run = 0; run < times; run++) {
    const from = performance.now();
    const diffs = await Promise.all(work.map(({ resources, context }) => observeAll(resources, context)));
    durations.push(performance.now() - from);
    const unsatisfied = diffs.flat().filter((one) => one.state !== 'satisfied');
    if (unsatisfied.length > 0) throw new Error(`not satisfied: ${JSON.stringify(unsatisfied[0])}`);
  }
  return durations;
}

function buildContext(node: Node): ResourceContext {
  const unexpected = () => Promise.reject(new Error('none of these resources needs it'));
  return {
    node,
    resolve: unexpected,
    blobs: {
      open: () => {
        throw new Error('none of these resources has a blob');
      },
      size: () => 0,
    },
    cluster: '0'.repeat(32),
    emit: () => undefined,
    runHealthCheck: unexpected,
    signal,
  };
}
