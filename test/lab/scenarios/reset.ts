import assert from 'node:assert/strict';
import { labSpec } from '../lab.ts';
import { type BarqueOptions, describeExit } from './barque.ts';
import { prepareLab, expectSuccess } from './deploy.ts';
import { changesBetween, readFullFootprints } from './footprint.ts';
import { killAndResume } from './killed-and-resumed.ts';
import type { Operator } from './operator.ts';
import { verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario } from './stage.ts';

/** Resets a cluster three times. Each time the hosts must return to their initial state, and be deployable again. */
export const reset: Scenario = {
  name: 'reset',
  shows:
    'reset needs the cluster’s name and returns every host to its earlier state, and the hosts are deployed again; Barque is killed once with each etcd topology',
  minutes: 40,
  run: async (stage) => {
    const { step, check, say } = stage;
    const cluster = await prepareLab(stage, {});
    const { operator, nodes } = cluster;
    const names = nodes.map(({ name }) => name);
    const before = await readFullFootprints(stage, names);
    const apply = async (etcd: 'external' | 'stacked') => {
      await operator.writeSpec(labSpec(nodes, { etcd }));
      await step(`apply: ${etcd} etcd`, () => expectSuccess(operator.run('apply')));
    };
    const checkHostsRestored = () =>
      check('every host is back in its initial state', async () => {
        assert.deepEqual(changesBetween(before, await readFullFootprints(stage, names)), []);
      });
    const start = (options?: BarqueOptions) => operator.operate(['reset', '--all', '--confirm', 'lab'], options);
    const resume = () => operator.startInWorkspace('resume');

    await apply('external');
    await step('reset is refused with a wrong cluster name, and for a node that is still a member', () =>
      assertInvalidResetsRefused(operator),
    );
    const firstReset = await step('reset', () => expectSuccess(start().ended));
    say(`        took ${firstReset.seconds.toFixed(1)} s`);
    await checkHostsRestored();
    for (const etcd of ['external', 'stacked'] as const) {
      await apply(etcd);
      await step('reset, killed and resumed', () =>
        killAndResume(stage, { title: `reset all, ${etcd}`, start, resume }, firstReset),
      );
      await checkHostsRestored();
    }
    await apply('external');
    await verifyClusterExternally(stage, cluster);
  },
};

async function assertInvalidResetsRefused(operator: Operator): Promise<void> {
  for (const [args, code] of [
    [['--all', '--confirm', 'other'], 'reset.not-named'],
    [['--node', 'w1'], 'reset.member'],
  ] as const) {
    const ended = await operator.operate(['reset', ...args]).ended;
    assert.equal(ended.status, 2, describeExit(ended));
    assert.ok(
      ended.problems.some((problem) => problem.code === code),
      describeExit(ended),
    );
  }
}
