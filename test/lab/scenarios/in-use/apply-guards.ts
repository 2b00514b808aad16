import { down } from '../../lab.ts';
import { deploy, oneAfterAnother } from '../deploy.ts';
import { type Case, cases, type Expectation, expectationOf } from './cases.ts';
import { type ClusterInUse, startUsing } from './cluster-in-use.ts';
import { isUsable, runCase } from './run-case.ts';
import type { Scenario, Stage } from '../stage.ts';

const withEtcd = (etcd: 'external' | 'stacked'): Scenario => ({
  name: `apply-guards/${etcd}`,
  shows: `with ${etcd} etcd`,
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
export const applyGuards: Scenario = {
  name: 'apply-guards',
  shows:
    'after a change of the spec, the bundle or the hosts, an apply is refused or changes nothing: uids, etcd members and processes stay, no write is lost',
  minutes: 240,
  ...oneAfterAnother([withEtcd('external'), withEtcd('stacked')]),
};

/** Runs the cases one after the other. After one that damages the cluster, a new one is created for the others. */
async function runCases(stage: Stage, etcd: 'external' | 'stacked', chosen: readonly Case[]): Promise<void> {
  let inUse: ClusterInUse | undefined;
  const passed = new Set<Case>();
  const stopUsing = async () => {
    if (!inUse) return;
    stage.say(`        ${figures(inUse)}`);
    await inUse.close();
    inUse = undefined;
  };
  try {
    for (const one of chosen) {
      const current = (inUse ??= await startUsing(stage, await deploy(stage, { etcd })));
      await stage.check(`${etcd} etcd, ${one.changed}: ${titles[expectationOf(one, etcd)]}`, async () => {
        await runCase(current, one);
        passed.add(one);
      });
      if (passed.has(one) || one === chosen.at(-1) || (await isUsable(current))) continue;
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
function figures({ writer }: ClusterInUse): string {
  const { awayMs, failed, sent } = writer.away();
  return `${sent} writes, ${failed} failed, the endpoint was away for ${(awayMs / 1000).toFixed(1)} s at most`;
}
