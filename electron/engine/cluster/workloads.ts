import { baselineQuery, parseBaselineViolations } from '../../../shared/cluster/pod-security.ts';
import { daemonSetImagesQuery, parseRunningImages } from '../../../shared/cluster/running-images.ts';
import { mirroredQuery, parseMirrored } from '../../../shared/operations/planner/former-mirrors.ts';
import { changesHardening } from '../../../shared/operations/planner/hardening.ts';
import type { Site } from '../../../shared/cluster/site.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { run } from '../node/verbs.ts';
import { quickKubectl } from './health/kubernetes.ts';

/** Queries an existing cluster's workloads for the fields of `Site` (the planner's input) that the planned changes need. */
export async function queryWorkloads(
  site: Site,
  { nodes }: Fleet,
  signal: AbortSignal,
): Promise<Pick<Site, 'daemonSetImages' | 'mirroredRegistries' | 'baselineViolations'>> {
  const { spec, scope, first: master } = site;
  // the scope `reconcile` is a change to an existing cluster
  if (scope.kind !== 'reconcile') return {};
  const runKubectl = async (seconds: number, query: readonly string[]) =>
    (await nodes.get(master.name)?.request([run(seconds, quickKubectl(master.layout, ...query))], signal))?.[0];
  // the only master may be unresponsive because of an earlier attempt, which has already run this query
  const becomesStrict = changesHardening(site) && spec.hardening === 'strict' && !scope.brokenMasters.has(master.name);
  const query = scope.joining.size > 0 ? mirroredQuery(spec) : undefined;
  const mirrored = query && (await nodes.get(master.name)?.request([run(10, query)], signal))?.[0];
  return {
    ...(mirrored && { mirroredRegistries: parseMirrored(mirrored.output) }),
    ...(scope.joining.size > 0 && {
      daemonSetImages: parseRunningImages((await runKubectl(10, daemonSetImagesQuery))?.output ?? ''),
    }),
    ...(becomesStrict && { baselineViolations: parseBaselineViolations(await runKubectl(120, baselineQuery)) }),
  };
}
