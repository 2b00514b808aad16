import { installedQuery, type InstalledPackages, parseInstalled } from '../../../../shared/bundle/packages/installed.ts';
import type { HostFacts } from '../../../../shared/model/facts.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { run } from '../../node/verbs.ts';
import { concurrently } from '../../util/concurrently.ts';

/** The packages of each host, by its name. @throws {ProblemError} `patch.packages-unknown` */
export async function listInstalledPackages(
  { nodes }: Pick<Fleet, 'nodes'>,
  facts: ReadonlyMap<string, HostFacts>,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, InstalledPackages>> {
  const lists = await concurrently([...nodes], nodes.size, async ([host, node]) => {
    const [{ status, output }] = await node.request([run(60, installedQuery)], signal);
    const installed = status === 0 ? parseInstalled(output, facts.get(host)?.arch ?? '') : undefined;
    if (!installed) throw new ProblemError(problem('patch.packages-unknown', {}, { host }));
    return [host, installed.packages] as const;
  });
  return new Map(lists);
}
