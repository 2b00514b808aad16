import { runChecks } from '../../shared/preflight/run.ts';
import { changesBetween } from '../../shared/cluster/changes.ts';
import { stateOf } from '../../shared/cluster/state.ts';
import { planSite } from '../../shared/operations/planner/plan.ts';
import { siteOf } from '../../shared/cluster/site.ts';
import { bare, observedOf, recordFor } from '../fixtures/cluster.ts';
import { bundleOf, clusterUid, factsOfAll, specOf } from '../fixtures/site.ts';
import { median, milliseconds, row, table } from './figures.ts';

const sizes = [
  { masters: 3, workers: 1 },
  { masters: 3, workers: 97 },
  { masters: 3, workers: 997 },
];
const runs = 5;

/** Measures the planning for clusters with four, a hundred and a thousand nodes. Goal: a second for a thousand. */
export function plan(): void {
  const rows = sizes.flatMap((size) => {
    const nodes = size.masters + size.workers;
    return [timeRow(`a new cluster, ${nodes} nodes`, creating(size)), timeRow(`a worker joins, ${nodes} nodes`, joining(size))];
  });
  const headers = Array.from({ length: runs }, (_, i) => `run ${i + 1}`);
  process.stdout.write(table([row('', '', ...headers, 'median'), ...rows]));
}

/** Plans a new cluster; returns the number of steps. */
export function creating(size: (typeof sizes)[number]): () => number {
  const spec = specOf(size);
  const facts = factsOfAll(spec);
  const bundle = bundleOf(spec);
  return () => planSite(siteOf(spec, clusterUid, facts, bundle)).steps.length;
}

/** The last worker joins an existing cluster of all others: computes its state, the changes, all checks and the plan. */
export function joining(size: (typeof sizes)[number]): () => number {
  const spec = specOf(size);
  const last = spec.nodes.at(-1)?.name ?? '';
  const facts = factsOfAll(spec);
  const bundle = bundleOf(spec);
  const record = recordFor({ ...spec, nodes: spec.nodes.slice(0, -1) });
  const observed = observedOf(spec, { [last]: bare });
  return () => {
    const state = stateOf(clusterUid, record, observed);
    const { scope } = changesBetween({ spec, record, state, observed });
    const site = siteOf(spec, clusterUid, facts, bundle, { record, scope });
    runChecks(site);
    return planSite(site).steps.length;
  };
}

function timeRow(what: string, work: () => number) {
  const durations: number[] = [];
  let steps = 0;
  for (let run = 0; run < runs; run++) {
    const from = performance.now();
    steps = work();
    durations.push(performance.now() - from);
  }
  return row(what, `${steps} steps`, ...durations.map(milliseconds), milliseconds(median(durations)));
}
