import assert from 'node:assert/strict';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { list, off, on, onNode } from '../lab.ts';
import { describeExit } from './barque.ts';
import { prepareLab, expectSuccess } from './deploy.ts';
import { verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario } from './stage.ts';
import { until } from './until.ts';

const [master, worker] = ['m2', 'w1'];

/**
 * Interruptions on the hosts instead of the operator's machine: kubeadm is killed during a join, and a joining node loses power.
 */
export const joinInterrupted: Scenario = {
  name: 'join-interrupted',
  shows: 'kubeadm is killed while a master joins, and a worker loses power while it joins: resume finishes both joins',
  minutes: 20,
  run: async (stage) => {
    const { step, say, lab, signal } = stage;
    const cluster = await prepareLab(stage, { bare: true });
    const { operator } = cluster;

    const assertReadyButNotJoined = async () => {
      const kubectl = '/opt/barque/bin/kubectl --kubeconfig /etc/kubernetes/kubelet.conf';
      const ready = `${kubectl} wait node/${master} --for=condition=Ready --timeout=2s`;
      await until(`${master} Ready`, 90, () => onNode(lab, master, ready), signal);
      // a join sets the label at its end
      const labels = await onNode(lab, master, `${kubectl} get node ${master} -o jsonpath={.metadata.labels}`);
      assert.match(labels, /kubernetes.io\/hostname/);
      assert.doesNotMatch(labels, /control-plane/);
    };

    const triggered = new Set<string>();
    // after a failure no further step starts, so a join that comes later is interrupted in the next run
    for (let command: 'apply' | 'resume' = 'apply'; triggered.size < 2; command = 'resume')
      await step(`${command} fails: kubeadm is killed on a joining master, or a joining worker loses its power`, async () => {
        const triggers: Promise<unknown>[] = [];
        const onEvent = (event: RunEvent) => {
          if (event.type !== 'step-output' || triggered.has(event.step)) return;
          const isHealthy = event.line.includes('kubelet is healthy');
          if (event.step === `join/${master}` && isHealthy)
            triggers.push(onNode(lab, master, 'systemctl kill -s KILL barque-kubeadm'));
          else if (event.step === `join/${worker}`) triggers.push(off(lab, worker));
          else return;
          triggered.add(event.step);
        };
        const barque =
          command === 'apply' ? operator.start('apply', { onEvent }) : operator.startInWorkspace('resume', { onEvent });
        const ended = await barque.ended;
        await Promise.all(triggers);
        assert.equal(ended.status, 1, describeExit(ended));
        const failed = ended.events.flatMap((e) => (e.type === 'step-finished' && e.outcome === 'failed' ? e.problems : []));
        say(`        ${failed.map(({ code, host }) => `${host ?? '-'}: ${code}`).join(', ')}`);
        assert.ok(triggers.length > 0, 'nothing was interrupted');
        const isMastersJoin = (e: RunEvent) =>
          e.type === 'step-finished' && e.step === `join/${master}` && e.outcome === 'failed';
        if (ended.events.some(isMastersJoin)) await assertReadyButNotJoined();
        if (!(await list(lab)).every((node) => node.running)) await on(lab, worker, { signal });
      });
    await step('resume succeeds', () => expectSuccess(operator.startInWorkspace('resume').ended));
    await verifyClusterExternally(stage, cluster);
  },
};
