import assert from 'node:assert/strict';
import { type LabNode, labSpec, list, off, on } from '../lab.ts';
import { checkReapplyIsNoOp, prepareLab, expectSuccess } from './deploy.ts';
import { listFirewallRules, reloadFirewall, enableFirewall } from './firewall/enable.ts';
import { listenOnStray, openPorts, receivesStrayDatagrams } from './firewall/scan.ts';
import { isReady, getObjects, kubectlOutside } from './kubectl.ts';
import { verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario, Stage } from './stage.ts';
import { until } from './until.ts';
import { whileWriting } from './while-writing.ts';

/** Deploys on hosts whose firewalls allow only SSH. */
export const firewall: Scenario = {
  name: 'firewall',
  shows:
    "ufw, nftables, firewalld and iptables-persistent let through the cluster's traffic and nothing else; afterwards they are as before",
  minutes: 60,
  run: async (stage) => {
    const { lab, signal, step, check } = stage;
    const cluster = await prepareLab(stage, { workers: 2, choose: (all) => all.filter(({ name }) => name !== 'w2') });
    const { operator, nodes } = cluster;
    const all: readonly LabNode[] = await list(lab);
    await listenOnStray(stage, all);
    await check('without a firewall, datagrams arrive', async () => {
      for (const node of all) assert.ok(await receivesStrayDatagrams(stage, node));
    });
    await step('each node enables a firewall', async () => {
      for (const node of all) await enableFirewall(stage, node);
    });
    const before = new Map(await Promise.all(all.map(async ({ name }) => [name, await listFirewallRules(stage, name)] as const)));
    await step('apply: 4 nodes', () => expectSuccess(operator.run('apply')));
    await verifyClusterExternally(stage, cluster);
    await check("only the cluster's ports are open", () => assertOnlyClusterPortsOpen(stage, nodes));

    const kubectl = await kubectlOutside(stage, operator, cluster.version);
    await operator.writeSpec(labSpec(all));
    await whileWriting(stage, cluster, 'one more worker', () => expectSuccess(operator.run('apply')));
    await whileWriting(stage, cluster, 'renewed', () => expectSuccess(operator.operate(['certs', 'renew']).ended));
    await verifyClusterExternally(stage, { ...cluster, nodes: all });
    await check("only the cluster's ports are open after a worker has joined", () => assertOnlyClusterPortsOpen(stage, all));

    await step("every firewall reloads its rules, and the cluster's ports stay open", async () => {
      for (const { name } of all) await reloadFirewall(stage, name);
      await assertOnlyClusterPortsOpen(stage, all);
    });
    await step('the cluster recovers after all nodes are power-cycled', async () => {
      for (const { name } of all) await off(lab, name);
      await Promise.all(all.map(({ name }) => on(lab, name, { signal })));
      const ready = async () => (await getObjects(kubectl, 'nodes')).filter(isReady).length === all.length || undefined;
      await until('all nodes are Ready', 300, ready, signal);
      // they count as Ready for some time after they have lost their power
      for (const { name, addresses } of all.filter(({ role }) => role === 'master')) {
        // an API server that is listening still exits if its etcd takes more than 20 s
        const probeReadyz = () => kubectl([`--server=https://${addresses[0] ?? ''}:${api}`, 'get', '--raw', '/readyz']);
        await until(`the API server of ${name} is ready`, 300, probeReadyz, signal);
      }
    });
    await listenOnStray(stage, all);
    await check("only the cluster's ports are open after a reboot", () => assertOnlyClusterPortsOpen(stage, all));
    await checkReapplyIsNoOp(stage, operator);

    await step('reset', () => expectSuccess(operator.operate(['reset', '--all', '--confirm', 'lab']).ended));
    for (const { name } of all) {
      await check(`the firewall of ${name} is as it was`, async () => {
        assert.equal(await listFirewallRules(stage, name), before.get(name));
      });
    }
  },
};

const [ssh, api, etcd, etcdPeers, kubelet] = [22, 6443, 2379, 2380, 10250];

/** Tries every port on which a node listens: from the operator's machine, from a worker and from a master. */
async function assertOnlyClusterPortsOpen(stage: Stage, nodes: readonly LabNode[]): Promise<void> {
  const first = (role: LabNode['role'], except: LabNode) => nodes.find((one) => one.role === role && one !== except);
  for (const node of nodes) {
    const master = node.role === 'master';
    const publicPorts = master ? [ssh, api] : [ssh];
    assert.deepEqual(await openPorts(stage, node), publicPorts, `${node.name} from outside`);
    const worker = first('worker', node);
    if (worker)
      assert.deepEqual(await openPorts(stage, node, worker), [...publicPorts, kubelet], `${node.name} from ${worker.name}`);
    assert.equal(await receivesStrayDatagrams(stage, node, worker), false, `UDP to ${node.name}`);
    const other = first('master', node);
    const portsForMasters = master ? [ssh, etcd, etcdPeers, api, kubelet] : [ssh, kubelet];
    if (other) assert.deepEqual(await openPorts(stage, node, other), portsForMasters, `${node.name} from ${other.name}`);
  }
}
