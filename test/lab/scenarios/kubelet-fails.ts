import assert from 'node:assert/strict';
import { onNode } from '../lab.ts';
import { prepareLab, expectSuccess } from './deploy.ts';
import { verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario } from './stage.ts';

/** A file on the host that prevents the kubelet from starting; kubeadm only notices that it does not answer. */
const dropIn = '/etc/systemd/system/kubelet.service.d/90-left-behind.conf';
const flag = '--no-such-flag';
const writeDropIn = `mkdir -p ${dropIn.slice(0, dropIn.lastIndexOf('/'))} &&
printf '[Service]\\nExecStart=\\nExecStart=/opt/barque/bin/kubelet ${flag}\\n' >${dropIn} && systemctl daemon-reload`;

/**
 * A join that fails for a reason that only the kubelet's log has: the problem must contain it, and the run must continue after
 * the cause is removed.
 */
export const kubeletFails: Scenario = {
  name: 'kubelet-fails',
  shows: "a kubelet cannot start during a join: the problem quotes the kubelet's log, and resume succeeds after the repair",
  minutes: 15,
  run: async (stage) => {
    const { lab, step, say } = stage;
    const cluster = await prepareLab(stage);
    const { operator } = cluster;
    await step('a drop-in on m3 gives the kubelet an unknown flag', () => onNode(lab, 'm3', writeDropIn));
    await step("apply fails with a problem on m3 that quotes the kubelet's log", async () => {
      const { status, problems, seconds } = await operator.run('apply');
      assert.notEqual(status, 0);
      assert.deepEqual(
        problems.map(({ code, host }) => [code, host]),
        [['command.failed', 'm3']],
      );
      const evidenceLine = problems[0]?.evidence?.find((line) => line.includes(flag));
      assert.ok(evidenceLine !== undefined, `no line of ${JSON.stringify(problems[0]?.evidence)} says ${flag}`);
      say(`        after ${seconds.toFixed(0)} s: ${evidenceLine}`);
    });
    await step('resume succeeds after the drop-in is removed', async () => {
      await onNode(lab, 'm3', `rm ${dropIn} && systemctl daemon-reload`);
      await expectSuccess(operator.startInWorkspace('resume').ended);
    });
    await verifyClusterExternally(stage, cluster);
  },
};
