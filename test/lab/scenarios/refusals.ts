import assert from 'node:assert/strict';
import { join } from 'node:path';
import { labSpec, onNode, password } from '../lab.ts';
import { type BarqueResult, describeExit } from './barque.ts';
import { prepareLab } from './deploy.ts';
import { assertExplained } from './explained.ts';
import { changesBetween, readFootprints } from './footprint.ts';
import { type Target, type Refusal, refusals as cases } from './refusal-cases.ts';
import type { Scenario } from './stage.ts';

/** Checks that every refusal happens before anything was changed on any node. */
export const refusals: Scenario = {
  name: 'refusals',
  shows: 'a bad login, host, spec or bundle is refused before anything is changed, with the host, the cause and a remedy',
  minutes: 15,
  run: async (stage) => {
    const cluster = await prepareLab(stage, { bare: true, cards: 2 });
    const names = cluster.nodes.map((node) => node.name);
    // sudo creates a file in a user's home directory the first time
    const sudo = `runuser -u ops -- sh -c 'echo ${password} | sudo -S true 2>/dev/null'`;
    await Promise.all(names.map((name) => onNode(stage.lab, name, sudo)));
    const freshOperator = async () => {
      await cluster.operator.writeSpec(labSpec(cluster.nodes));
      return cluster.operator.with({ workspace: join(await stage.directory(), 'lab.barque') });
    };
    await stage.check('plan changes nothing', async () => {
      const before = await readFootprints(stage, names);
      const planned = await (await freshOperator()).run('plan');
      assert.equal(planned.status, 0, describeExit(planned));
      assert.ok(planned.plan.length > 0, 'no plan was printed');
      assert.deepEqual(changesBetween(before, await readFootprints(stage, names)), []);
    });
    for (const refusal of cases)
      await stage.check(`${refusal.fault} is refused with ${refusal.code}`, async () =>
        checkRefusal(refusal, { stage, cluster, operator: await freshOperator() }),
      );
    await stage.check('a refused password was tried on one host only', async () => {
      const tried = names.map((name) =>
        onNode(stage.lab, name, "journalctl -q -o cat -t sshd | grep -c '^Failed password' || :"),
      );
      assert.equal((await Promise.all(tried)).filter((count) => Number(count) > 0).length, 1);
    });
  },
};

async function checkRefusal(refusal: Refusal, target: Target): Promise<void> {
  const { stage, cluster } = target;
  const names = cluster.nodes.map((node) => node.name);
  const { preload } = refusal;
  // Recorded while everything works: a disconnected node cannot be read, and the error itself is no change by Barque.
  const before = await readFootprints(stage, names);
  const ended = await (async () => {
    try {
      const operator = await refusal.arrange(target);
      return await operator.run('apply', preload === undefined ? {} : { preload });
    } finally {
      await refusal.revert?.(target);
    }
  })();
  assertRefused(refusal, ended);
  assert.deepEqual(changesBetween(before, await readFootprints(stage, names)), [], 'something was changed');
}

/** Checks the exit code, the problem's code and host, and that its texts are complete in both languages. */
function assertRefused({ code, host }: Refusal, ended: BarqueResult): void {
  assert.equal(ended.status, 2, describeExit(ended));
  const found = ended.problems.find((one) => one.code === code);
  assert.ok(found, describeExit(ended));
  if (host) assert.match(found.host ?? '', host);
  assertExplained(found);
  assert.deepEqual(ended.events, [], 'a run was begun');
}
