import { controlPlaneQuery, parseControlPlaneVersions } from '../../../../shared/cluster/control-plane-versions.ts';
import type { Site } from '../../../../shared/cluster/site.ts';
import { problem, throwAll } from '../../../../shared/problems/problem.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { run } from '../../node/verbs.ts';

/**
 * Throws if a master runs another Kubernetes version than the spec's: apply would install the spec's version, and so downgrade
 * a master that was already upgraded.
 * @throws {ProblemError} `upgrade.unfinished`
 */
export async function refuseVersionMismatch({ spec, masters }: Site, { nodes }: Fleet, signal: AbortSignal): Promise<void> {
  const recorded = spec.kubernetes.version;
  const problems = await Promise.all(
    masters.map(async ({ name: host, layout }) => {
      const [answer] = (await nodes.get(host)?.request([run(15, controlPlaneQuery(layout))], signal)) ?? [];
      const running = parseControlPlaneVersions(answer?.output ?? '').findLast((version) => version !== recorded);
      // `runs` is the version that is running
      return running === undefined ? [] : [problem('upgrade.unfinished', { runs: running, recorded }, { host })];
    }),
  );
  throwAll(problems.flat());
}
