import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { cut, mend, onNode } from '../lab.ts';
import { checkReapplyIsNoOp, deploy } from './deploy.ts';
import { checkHealthy } from './health/status.ts';
import { getObjects, isReady } from './kubectl.ts';
import { verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario } from './stage.ts';
import { until } from './until.ts';

/** How long the first master is isolated. Kubernetes marks a node NotReady after 50 s without a heartbeat. */
const isolationSeconds = 70;

/** An endpoint without a VIP: each worker has its own load balancer. */
export const nodeLocal: Scenario = {
  name: 'node-local',
  shows:
    'a load balancer on each worker and no VIP: while the first master is unreachable, the worker renews its lease and stays Ready',
  minutes: 20,
  run: async (stage) => {
    const { lab, step, say, signal } = stage;
    const cluster = await deploy(stage, { endpoint: { kind: 'node-local' }, etcd: 'classic' });
    await checkHealthy(stage, cluster, 'node-local, classic etcd');
    const kubectl = await verifyClusterExternally(stage, cluster);
    const [first, second] = cluster.nodes.filter(({ role }) => role === 'master');
    const worker = cluster.nodes.find(({ role }) => role === 'worker');
    assert.ok(first && second && worker);
    await step('the load balancer on the worker reaches the API', async () => {
      const localKubectl = '/opt/barque/bin/kubectl --kubeconfig /etc/kubernetes/kubelet.conf --server https://127.0.0.1:6443';
      assert.equal(await onNode(lab, worker.name, `${localKubectl} get --raw /readyz`), 'ok');
    });
    await step("the worker's kubelet connects through its local load balancer", async () => {
      const sockets = await onNode(lab, worker.name, 'ss --tcp --numeric --processes state established');
      assert.match(sockets, /127\.0\.0\.1:6443 .*kubelet/);
    });
    await step(`the first master is cut off for ${isolationSeconds} s: the other nodes stay Ready`, async () => {
      const viaSecondMaster = ['--server', `https://${second.addresses[0]}:6443`];
      const readLeaseRenewal = async () =>
        Date.parse(
          await kubectl([
            ...viaSecondMaster,
            'get',
            'lease',
            worker.name,
            '-n',
            'kube-node-lease',
            '-o',
            'jsonpath={.spec.renewTime}',
          ]),
        );
      await cut(lab, first.name);
      const [startedAt, gaps] = [Date.now(), [0]];
      for (let last = await readLeaseRenewal(); Date.now() < startedAt + isolationSeconds * 1000;) {
        await sleep(1000, undefined, { signal });
        const now = await readLeaseRenewal();
        gaps.push(now - last);
        last = now;
      }
      say(`        the worker reported every 10 s, and after ${(Math.max(...gaps) / 1000).toFixed(1)} s at most`);
      const ready = (await getObjects(kubectl, 'nodes', ...viaSecondMaster)).filter(isReady).map(({ metadata }) => metadata.name);
      assert.deepEqual(ready.sort(), cluster.nodes.flatMap(({ name }) => (name === first.name ? [] : [name])).sort());
      await mend(lab, first.name);
      await until(
        'all nodes are Ready again',
        120,
        async () => (await getObjects(kubectl, 'nodes')).every(isReady) || undefined,
        signal,
      );
    });
    await checkReapplyIsNoOp(stage, cluster.operator);
  },
};
