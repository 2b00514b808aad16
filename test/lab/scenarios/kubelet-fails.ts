import assert from 'node:assert/strict';
import { onNode } from '../lab.ts';
import { prepareLab, expectSuccess } from './deploy.ts';
import { verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario } from './stage.ts';
import { until } from './until.ts';

/** A file on the host that prevents the kubelet from starting; kubeadm only notices that it does not answer. */
const dropIn = '/etc/systemd/system/kubelet.service.d/90-left-behind.conf';
const flag = '--no-such-flag';
const writeDropIn = `mkdir -p ${dropIn.slice(0, dropIn.lastIndexOf('/'))} &&
printf '[Service]\\nExecStart=\\nExecStart=/opt/barque/bin/kubelet ${flag}\\n' >${dropIn} && systemctl daemon-reload`;
const isNotReady = '/opt/barque/bin/kubectl --kubeconfig /etc/kubernetes/kubelet.conf get node m3 | grep NotReady';

/**
 * A join that fails for a reason that only the kubelet's log has: the problem must contain it, and the run must continue after
 * the cause is removed.
 */
export const kubeletFails: Scenario = {
  name: 'kubelet-fails',
  shows: "a kubelet cannot start during a join: the problem quotes the kubelet's log, and resume succeeds after the repair",
  minutes: 15,
  run: async (stage) => {
    const { lab, step, say, signal } = stage;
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
      const quoted = /.*restart counter is at (\d+)/s.exec(problems[0]?.evidence?.join('\n') ?? '')?.[1];
      const restarts = await onNode(lab, 'm3', 'systemctl show kubelet --property NRestarts --value');
      assert.ok(Number(restarts) - Number(quoted) < 15, `the quoted log ends at restart ${quoted} of ${restarts}`);
    });
    // the state after a resumed join has restarted the kubelet during Flannel's postStart hook
    await step('the drop-in is removed, and Flannel runs without its CNI configuration', async () => {
      await onNode(lab, 'm3', `rm ${dropIn} && systemctl daemon-reload`);
      await until('Flannel starts', 120, () => onNode(lab, 'm3', 'rm /etc/cni/net.d/10-flannel.conflist'), signal, 100);
      await until('m3 is NotReady', 60, () => onNode(lab, 'm3', isNotReady), signal);
    });
    await step('resume succeeds', () => expectSuccess(operator.startInWorkspace('resume').ended));
    await verifyClusterExternally(stage, cluster);
  },
};
