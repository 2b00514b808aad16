import { runChecks } from '../../shared/preflight/run.ts';
import { changesBetween } from '../../shared/cluster/changes.ts';
import { deriveClusterState } from '../../shared/cluster/state.ts';
import { planSite } from '../../shared/operations/planner/plan.ts';
import { assembleSite } from '../../shared/cluster/site.ts';
import { emptyHost, buildObservedHosts, buildTestRecord } from '../fixtures/cluster.ts';
import { buildTestBundle, clusterUid, buildAllFacts, buildTestSpec } from '../fixtures/site.ts';
import { median, milliseconds, row, table } from './figures.ts';

const sizes = [
  { masters: 3, workers: 1 },
  { masters: 3, workers: 97 },
  { masters: 3, workers: 997 },
];
const runs = 5;

/** Measures the planning for clusters with four, a hundred and a thousand nodes. Goal: a second for a thousand. */
export function benchmarkPlanning(): void {
  const rows = sizes.flatMap((size) => {
    const nodes = size.masters + size.workers;
    return [
      timeRow(`a new cluster, ${nodes} nodes`, newClusterWorkload(size)),
      timeRow(`a worker joins, ${nodes} nodes`, joinWorkload(size)),
    ];
  });
  const headers = Array.from({ length: runs }, (_, i) => `run ${i + 1}`);
  process.stdout.write(table([row('', '', ...headers, 'median'), ...rows]));
}

/** Plans a new cluster; returns the number of steps. */
export function newClusterWorkload(size: (typeof sizes)[number]): () => number {
  const spec = buildTestSpec(size);
  const facts = buildAllFacts(spec);
  const bundle = buildTestBundle(spec);
  return () => planSite(assembleSite(spec, clusterUid, facts, bundle)).steps.length;
}

/** The last worker joins an existing cluster of all others: computes its state, the changes, all checks and the plan. */
export function joinWorkload(size: (typeof sizes)[number]): () => number {
  const spec = buildTestSpec(size);
  const last = spec.nodes.at(-1)?.name ?? '';
  const facts = buildAllFacts(spec);
  const bundle = buildTestBundle(spec);
  const record = buildTestRecord({ ...spec, nodes: spec.nodes.slice(0, -1) });
  const observed = buildObservedHosts(spec, { [last]: emptyHost });
  return () => {
    const state = deriveClusterState(clusterUid, record, observed);
    const { scope } = changesBetween({ spec, record, state, observed });
    const site = assembleSite(spec, clusterUid, facts, bundle, { record, scope });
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
