import { type Problem, problem } from '../../../shared/problems/problem.ts';
import { clean, forget } from '../../../shared/plan/steps/leaving.ts';
import { concurrently } from '../util/concurrently.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { left } from '../node/cleaning-verbs.ts';
import { cutLine } from '../ssh/evidence.ts';
import type { Deployment } from './deployment.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';

/** How many names are shown for one directory; a node has one for each pod. */
const mostNames = 40;

/** What cleaning will delete on each host, as the hosts list it now, and which scheduled backups stay. */
export async function deletions(
  { plan, diffs }: Pick<Deployment, 'plan' | 'diffs'>,
  { nodes }: Fleet,
  signal: AbortSignal,
): Promise<Problem[]> {
  const steps = plan.steps.filter(({ title }) => title === clean.title || title === forget.title);
  const found = await concurrently([...new Set(steps.map(({ host }) => host))], 64, async (host): Promise<Problem[]> => {
    const open = steps
      .filter((step) => step.host === host)
      .flatMap(({ id }) => diffs.get(id) ?? [])
      .flatMap(({ state, resource }) => (state === 'unsatisfied' ? [resource] : []));
    const asks = open.flatMap((one) => (one.kind === 'cleared' && one.what === 'tree' ? [left('tree', one.of)] : []));
    const listed = asks.length === 0 ? [] : ((await nodes.get(host)?.ask(asks, signal)) ?? []);
    const paths = listed.filter(({ length }) => length > 0).map(inBraces);
    const kept = open.flatMap((one) => (one.kind === 'moved' && one.from === barqueFiles.backups ? [one.to] : []));
    return [
      ...(paths.length > 0 ? [problem('clean.deletes', { paths: paths.sort() }, { host })] : []),
      ...kept.map((path) => problem('clean.keeps-backups', { path }, { host })),
    ];
  });
  return found.flat();
}

/** Entries of one directory as a shell writes them: `/etc/kubernetes/{admin.conf,kubelet.conf}`. */
function inBraces(paths: readonly string[]): string {
  const [first = ''] = paths;
  if (paths.length === 1) return cutLine(first, 300);
  const directory = first.slice(0, first.lastIndexOf('/') + 1);
  const names = paths
    .slice(0, mostNames)
    .map((path) => cutLine(path.startsWith(directory) ? path.slice(directory.length) : path, 200));
  const more = paths.length > mostNames ? [`… +${paths.length - mostNames}`] : [];
  return `${cutLine(directory, 300)}{${[...names, ...more].join(',')}}`;
}
