import assert from 'node:assert/strict';
import { labSpec } from '../lab.ts';
import { type BarqueResult, describeExit } from './barque.ts';
import { prepareLab } from './deploy.ts';
import { faults, type Target } from './planted/faults.ts';
import type { Scenario } from './stage.ts';

/** The findings of a plan: problems that refuse it, and warnings. */
const collectFindings = ({ problems, warnings }: BarqueResult) => [...problems, ...warnings.map(({ problem }) => problem)];

/** Injects host faults one at a time. Preflight must find them before anything is changed. */
export const plantedFaults: Scenario = {
  name: 'planted-faults',
  shows: 'preflight reports faults that are planted on hosts; ten healthy hosts have no blocker',
  minutes: 20,
  run: async (stage) => {
    const { step, say } = stage;
    // the cluster is on the second NIC, so that network faults do not break SSH
    const cluster = await prepareLab(stage, { workers: 7, card: 2 });
    const { operator, nodes } = cluster;
    const target: Target = { ...cluster, lab: stage.lab };
    await step(`preflight finds no blocker on ${nodes.length} healthy hosts`, async () => {
      const ended = await operator.run('plan');
      assert.equal(ended.status, 0, describeExit(ended));
      say(
        `        warnings: ${ended.warnings.map(({ problem: { code, host = '-' } }) => `${host} ${code}`).join(', ') || 'none'}`,
      );
    });
    // fewer hosts answer sooner, and the faults are on these
    await operator.writeSpec(labSpec(nodes.slice(0, 4), { card: 2 }));
    const reported: string[] = [];
    for (const { fault, code, host, inject, revert } of faults) {
      await inject(target);
      const ended = await operator.run('plan').finally(() => revert(target));
      const found = collectFindings(ended);
      const isReported = found.some((one) => one.code === code && (host === undefined || one.host === host));
      say(
        `        ${isReported ? 'told    ' : 'NOT TOLD'}  ${fault}: ${code}${isReported ? '' : `; found ${found.map((one) => one.code).join(', ') || 'nothing'}`}`,
      );
      if (isReported) reported.push(fault);
    }
    await step(`${reported.length} of ${faults.length} faults were reported`, async () => {
      assert.ok(faults.length >= 40 && reported.length >= faults.length * 0.95);
      await Promise.resolve();
    });
    await step('all faults are removed: nothing is refused', async () => {
      const ended = await operator.run('plan');
      assert.equal(ended.status, 0, describeExit(ended));
    });
  },
};
