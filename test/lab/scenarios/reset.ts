import assert from 'node:assert/strict';
import { labSpec } from '../lab.ts';
import { type BarqueOptions, lastWords } from './barque.ts';
import { prepare, succeeded } from './deploy.ts';
import { changesBetween, wholeMachines } from './footprint.ts';
import { killedAndResumed } from './killed-and-resumed.ts';
import type { Operator } from './operator.ts';
import { proveFromOutside } from './proofs.ts';
import type { Scenario } from './stage.ts';

/** A whole cluster is reset, its hosts are as before, and another cluster is made from them: three times. */
export const reset: Scenario = {
  name: 'reset',
  shows:
    'reset needs the cluster’s name and returns every host to its earlier state, and the hosts are deployed again; Barque is killed once with each etcd topology',
  minutes: 40,
  run: async (stage) => {
    const { step, check, say } = stage;
    const cluster = await prepare(stage, {});
    const { operator, nodes } = cluster;
    const names = nodes.map(({ name }) => name);
    const before = await wholeMachines(stage, names);
    const apply = async (etcd: 'external' | 'stacked') => {
      await operator.writeSpec(labSpec(nodes, { etcd }));
      await step(`apply: ${etcd} etcd`, () => succeeded(operator.run('apply')));
    };
    const areAsBefore = () =>
      check('every host is what it was before', async () => {
        assert.deepEqual(changesBetween(before, await wholeMachines(stage, names)), []);
      });
    const start = (options?: BarqueOptions) => operator.operate(['reset', '--all', '--confirm', 'lab'], options);
    const resume = () => operator.startInWorkspace('resume');

    await apply('external');
    await step('not without its name, and no node that it needs', () => isRefused(operator));
    const whole = await step('reset', () => succeeded(start().ended));
    say(`        took ${whole.seconds.toFixed(1)} s`);
    await areAsBefore();
    for (const etcd of ['external', 'stacked'] as const) {
      await apply(etcd);
      await step('reset, killed and resumed', () =>
        killedAndResumed(stage, { title: `reset all, ${etcd}`, start, resume }, whole),
      );
      await areAsBefore();
    }
    await apply('external');
    await proveFromOutside(stage, cluster);
  },
};

async function isRefused(operator: Operator): Promise<void> {
  for (const [args, code] of [
    [['--all', '--confirm', 'other'], 'reset.not-named'],
    [['--node', 'w1'], 'reset.member'],
  ] as const) {
    const ended = await operator.operate(['reset', ...args]).ended;
    assert.equal(ended.status, 2, lastWords(ended));
    assert.ok(
      ended.problems.some((problem) => problem.code === code),
      lastWords(ended),
    );
  }
}
