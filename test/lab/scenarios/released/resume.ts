import assert from 'node:assert/strict';
import type { RunEvent } from '../../../../shared/operations/run/event.ts';
import { allButForwarding } from '../../lab.ts';
import { describeExit } from '../barque.ts';
import { applyQuietUpdates, checkReapplyIsNoOp, expectSuccess, prepareLab } from '../deploy.ts';
import { readIdentity } from '../killed.ts';
import { findMissingConda, hasKits } from '../../kit/kit.ts';
import { condaForgePath } from '../../kit/recipes.ts';
import { buildRelease, findMissingCommit, releases } from '../releases.ts';
import type { Scenario } from '../stage.ts';
import { verifyClusterExternally } from '../verify-cluster.ts';

const [commit, version] = [releases.fifth, condaForgePath[3]];

export const resumeRelease: Scenario = {
  name: 'released/resume',
  shows: 'a deployment by 0.5.0 is killed while the other masters join: this version resumes it',
  minutes: 15,
  expectedSeconds: 160,
  lacks: async () => (await findMissingCommit(commit)) ?? findMissingConda(),
  isCached: hasKits(version),
  run: async (stage) => {
    const { step } = stage;
    const program = await buildRelease(stage, commit);
    const cluster = await prepareLab(stage, { version, as: 'root', without: allButForwarding });
    const { operator } = cluster;
    await step('its apply is killed at the first output of a join', async () => {
      const onEvent = (event: RunEvent) => {
        if (event.type === 'step-output' && event.step.startsWith('join/m')) barque.kill();
      };
      const barque = operator.start('apply', { program, onEvent });
      const ended = await barque.ended;
      assert.equal(ended.status, null, `it was to be killed: ${describeExit(ended)}`);
    });
    const before = await readIdentity(stage, cluster);
    await step('this checkout resumes it', () => expectSuccess(operator.startInWorkspace('resume').ended));
    await step("the CA's hash, etcd's cluster ID and kube-system's UID are the same as at the kill", async () => {
      const now = await readIdentity(stage, cluster);
      assert.ok(Object.keys(before).length > 0, 'nothing existed at the kill');
      for (const [what, value] of Object.entries(before)) assert.equal(now[what], value, `${what} has changed`);
    });
    await verifyClusterExternally(stage, cluster);
    await applyQuietUpdates(stage, operator);
    await checkReapplyIsNoOp(stage, operator);
  },
};
