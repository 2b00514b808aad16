import assert from 'node:assert/strict';
import { listFaults } from '../../../../shared/cluster/health-report.ts';
import { onNode } from '../../lab.ts';
import { expectSuccess } from '../deploy.ts';
import { readHealth } from '../health/status.ts';
import type { Scenario, Stage } from '../stage.ts';
import { until } from '../until.ts';
import { checkStatus, deployMeshCluster, type MeshCluster } from './cluster.ts';
import { checkMesh } from './mesh.ts';

export const firewallReload: Scenario = {
  name: 'firewall-reload',
  shows: 'after a firewalld reload, status names each node whose kube-proxy has lost its rules, and a repair restores them',
  minutes: 15,
  expectedSeconds: 180,
  run: async (stage) => {
    const cluster = await deployMeshCluster(stage, { cni: 'flannel', firewall: 'firewalld', masters: 1, workers: 1 });
    await checkFirewallReload(stage, cluster);
  },
};

/** Like a flush in the middle of kube-proxy's sync, this leaves its canary chain, and none of its NAT rules in force. */
const missedFlush = `iptables -t nat -S | sed -n 's/^-A \\(PREROUTING\\|OUTPUT\\)\\(.* -j KUBE-SERVICES\\)$/-D \\1\\2/p' | xargs -r -L 1 iptables -t nat`;

/** Reloads firewalld on all nodes. Any kube-proxy may miss that by chance; the one on w1 always does. */
export async function checkFirewallReload(stage: Stage, cluster: MeshCluster): Promise<void> {
  const { lab, step, check, signal } = stage;
  const { operator, kubectl, nodes } = cluster;
  const names = nodes.map(({ name }) => name);
  await step('firewalld reloads its rules, and kube-proxy syncs', async () => {
    await cluster.reloadFirewalls();
    for (const name of names)
      await until(`the canary on ${name}`, 90, () => onNode(lab, name, 'iptables -t mangle -S KUBE-PROXY-CANARY'), signal);
  });
  await onNode(lab, 'w1', missedFlush);
  await check('status names exactly the nodes that have lost the rules', async () => {
    const rules = await Promise.all(names.map((name) => onNode(lab, name, 'iptables -t nat -S OUTPUT')));
    const cutOff = names.filter((_, index) => !rules[index]?.includes('KUBE-SERVICES'));
    stage.say(`        without rules: ${cutOff.join(', ')}`);
    assert.ok(cutOff.includes('w1'));
    const faults = listFaults(await readHealth(stage, operator));
    assert.deepEqual(
      faults
        .filter(({ problem }) => problem.code === 'health.services-unreachable')
        .map(({ problem }) => problem.host)
        .sort(),
      cutOff.sort(),
    );
  });
  const listContainers = () =>
    kubectl(['get', 'pods', '-n', 'mesh', '-o', 'jsonpath={.items[*].status.containerStatuses[*].containerID}']);
  await check('barque repair restarts no workload', async () => {
    const before = await listContainers();
    await expectSuccess(operator.operate(['repair']).ended);
    assert.equal(await listContainers(), before);
  });
  await checkMesh(stage, kubectl, nodes, 'after the repair');
  await checkStatus(stage, cluster, 'after the repair');
}
