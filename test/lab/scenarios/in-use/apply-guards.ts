import { down } from '../../lab.ts';
import { deploy } from '../deploy.ts';
import { type Case, cases, type Expectation, expectedOutcome } from './cases.ts';
import { type ClusterInUse, startClusterUse } from './cluster-in-use.ts';
import { isUsable, runCase } from './run-case.ts';
import type { Scenario, Stage } from '../stage.ts';

const withEtcd = (etcd: 'external' | 'stacked'): Scenario => ({
  name: `apply-guards/${etcd}`,
  shows: `with ${etcd} etcd, after a change of the spec, the bundle or the hosts, an apply is refused or changes nothing: uids, etcd members and processes stay, no write is lost`,
  minutes: 45,
  expectedSeconds: 650,
  run: (stage) => {
    const pattern = new RegExp(process.env['BARQUE_LAB_CASES'] ?? '');
    return runCases(
      stage,
      etcd,
      cases.filter(({ changed }) => pattern.test(`${etcd} etcd, ${changed}`)),
    );
  },
});

/** After a change, an apply either refuses or changes nothing, and the cluster continues to work. */
export const applyGuards: readonly Scenario[] = [withEtcd('external'), withEtcd('stacked')];

/** Runs the cases in order. If a case damages the cluster, a new cluster is deployed for the rest. */
async function runCases(stage: Stage, etcd: 'external' | 'stacked', chosen: readonly Case[]): Promise<void> {
  let inUse: ClusterInUse | undefined;
  const passed = new Set<Case>();
  const stopUsing = async () => {
    if (!inUse) return;
    stage.say(`        ${formatWriteStats(inUse)}`);
    await inUse.close();
    inUse = undefined;
  };
  try {
    for (const testCase of chosen) {
      const current = (inUse ??= await startClusterUse(stage, await deploy(stage, { etcd })));
      await stage.check(`${etcd} etcd, ${testCase.changed}: ${titles[expectedOutcome(testCase, etcd)]}`, async () => {
        await runCase(current, testCase);
        passed.add(testCase);
      });
      if (passed.has(testCase) || testCase === chosen.at(-1) || (await isUsable(current))) continue;
      await stopUsing();
      await down(stage.lab);
    }
  } finally {
    await stopUsing();
  }
}

const titles: Readonly<Record<Expectation, string>> = {
  refused: 'refused, nothing is changed',
  'no-change': 'nothing is changed',
};

/** Reports failed writes: a refusal must not cause any, but the damage of a case may. */
function formatWriteStats({ writer }: ClusterInUse): string {
  const { awayMs: downtimeMs, failed, sent } = writer.longestOutage();
  return `${sent} writes, ${failed} failed, the endpoint was away for ${(downtimeMs / 1000).toFixed(1)} s at most`;
}
