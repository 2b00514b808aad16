import { type Problem, problem } from '../../../shared/problems/problem.ts';
import { clean, removeBarqueFiles } from '../../../shared/plan/steps/node-lifecycle.ts';
import { concurrently } from '../util/concurrently.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { queryResidue } from '../node/cleanup-verbs.ts';
import { truncateLine } from '../ssh/evidence.ts';
import type { Deployment } from './deployment.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';

/** The maximum number of names shown per directory; some directories have one entry per pod. */
const maxNames = 40;

/** Warnings that list what cleaning will delete on each host, and which scheduled backups are kept. */
export async function listDeletionWarnings(
  { plan, diffs }: Pick<Deployment, 'plan' | 'diffs'>,
  { nodes }: Fleet,
  signal: AbortSignal,
): Promise<Problem[]> {
  const steps = plan.steps.filter(({ title }) => title === clean.title || title === removeBarqueFiles.title);
  const warnings = await concurrently([...new Set(steps.map(({ host }) => host))], 64, async (host): Promise<Problem[]> => {
    const pending = steps
      .filter((step) => step.host === host)
      .flatMap(({ id }) => diffs.get(id) ?? [])
      .flatMap(({ state, resource }) => (state === 'unsatisfied' ? [resource] : []));
    // `no-leftovers` resources remove the cluster's residue; `tree` deletes directories, and `of` is the path and its patterns
    const queries = pending.flatMap((resource) =>
      resource.kind === 'no-leftovers' && resource.what === 'tree' ? [queryResidue('tree', resource.of)] : [],
    );
    const listed = queries.length === 0 ? [] : ((await nodes.get(host)?.request(queries, signal)) ?? []);
    const paths = listed.filter(({ length }) => length > 0).map(formatBraceList);
    const keptBackups = pending.flatMap((resource) =>
      resource.kind === 'moved-path' && resource.from === barqueFiles.backups ? [resource.to] : [],
    );
    return [
      ...(paths.length > 0 ? [problem('clean.deletes', { paths: paths.sort() }, { host })] : []),
      ...keptBackups.map((path) => problem('clean.keeps-backups', { path }, { host })),
    ];
  });
  return warnings.flat();
}

/** Formats entries of one directory as a shell brace list: `/etc/kubernetes/{admin.conf,kubelet.conf}`. */
function formatBraceList(paths: readonly string[]): string {
  const [first = ''] = paths;
  if (paths.length === 1) return truncateLine(first, 300);
  const directory = first.slice(0, first.lastIndexOf('/') + 1);
  const names = paths
    .slice(0, maxNames)
    .map((path) => truncateLine(path.startsWith(directory) ? path.slice(directory.length) : path, 200));
  const more = paths.length > maxNames ? [`… +${paths.length - maxNames}`] : [];
  return `${truncateLine(directory, 300)}{${[...names, ...more].join(',')}}`;
}
