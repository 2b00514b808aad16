import { controlPlaneQuery, controlPlaneVersionsIn } from '../../../../shared/cluster/control-plane-versions.ts';
import type { Site } from '../../../../shared/cluster/site.ts';
import { problem, throwAll } from '../../../../shared/problems/problem.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { run } from '../../node/verbs.ts';

/**
 * An apply writes manifests and installs programs in the version of the spec, which would downgrade a master that is ahead of it.
 * @throws {ProblemError} `upgrade.unfinished`
 */
export async function refuseOtherVersion({ spec, masters }: Site, { nodes }: Fleet, signal: AbortSignal): Promise<void> {
  const recorded = spec.kubernetes.version;
  const found = await Promise.all(
    masters.map(async ({ name: host, layout }) => {
      const [answer] = (await nodes.get(host)?.ask([run(15, controlPlaneQuery(layout))], signal)) ?? [];
      const runs = controlPlaneVersionsIn(answer?.output ?? '').findLast((version) => version !== recorded);
      return runs === undefined ? [] : [problem('upgrade.unfinished', { runs, recorded }, { host })];
    }),
  );
  throwAll(found.flat());
}
