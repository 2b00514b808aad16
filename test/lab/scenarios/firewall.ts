import assert from 'node:assert/strict';
import { type LabNode, labSpec, list, off, on } from '../lab.ts';
import { applyAgain, prepare, succeeded } from './deploy.ts';
import { listedOn, loadAgain, raise } from './firewall/raise.ts';
import { listenOnStray, openPorts, takesStrayDatagrams } from './firewall/scan.ts';
import { isReady, getObjects, kubectlOutside } from './kubectl.ts';
import { proveFromOutside } from './proofs.ts';
import type { Scenario, Stage } from './stage.ts';
import { until } from './until.ts';
import { whileWriting } from './while-writing.ts';

/** A cluster on hosts whose firewalls let in nothing but SSH. */
const behindFirewalls = (etcd: 'external' | 'stacked'): Scenario => ({
  name: 'firewall',
  shows:
    "ufw, nftables, firewalld and iptables-persistent let through the cluster's traffic and nothing else; afterwards they are as before",
  minutes: 60,
  run: async (stage) => {
    const { lab, signal, step, check } = stage;
    const cluster = await prepare(stage, { etcd, workers: 2, choose: (all) => all.filter(({ name }) => name !== 'w2') });
    const { operator, nodes } = cluster;
    const all: readonly LabNode[] = await list(lab);
    await listenOnStray(stage, all);
    await check('without a firewall, datagrams arrive', async () => {
      for (const node of all) assert.ok(await takesStrayDatagrams(stage, node));
    });
    await step('each node enables a firewall', async () => {
      for (const node of all) await raise(stage, node);
    });
    const before = new Map(await Promise.all(all.map(async ({ name }) => [name, await listedOn(stage, name)] as const)));
    await step('apply: 4 nodes', () => succeeded(operator.run('apply')));
    await proveFromOutside(stage, cluster);
    await check('nothing else is open', () => onlyFlows(stage, nodes));

    const kubectl = await kubectlOutside(stage, operator, cluster.version);
    await operator.writeSpec(labSpec(all, { etcd }));
    await whileWriting(stage, cluster, 'one more worker', () => succeeded(operator.run('apply')));
    await whileWriting(stage, cluster, 'renewed', () => succeeded(operator.operate(['certs', 'renew']).ended));
    await proveFromOutside(stage, { ...cluster, nodes: all });
    await check('nothing else is open with one more', () => onlyFlows(stage, all));

    await step('every firewall loads its rules anew, and the cluster goes on', async () => {
      for (const { name } of all) await loadAgain(stage, name);
      await onlyFlows(stage, all);
    });
    await step('every node starts again, and the cluster comes back', async () => {
      for (const { name } of all) await off(lab, name);
      await Promise.all(all.map(({ name }) => on(lab, name, { signal })));
      const ready = async () => (await getObjects(kubectl, 'nodes')).filter(isReady).length === all.length || undefined;
      await until('all nodes are Ready', 300, ready, signal);
      // they count as Ready for some time after they have lost their power
      for (const { name, addresses } of all.filter(({ role }) => role === 'master')) {
        // one that only listens ends again if its etcd takes more than 20 s
        const asked = () => kubectl([`--server=https://${addresses[0] ?? ''}:${api}`, 'get', '--raw', '/readyz']);
        await until(`the API server of ${name} is ready`, 300, asked, signal);
      }
    });
    await listenOnStray(stage, all);
    await check('nothing else is open after a restart', () => onlyFlows(stage, all));
    await applyAgain(stage, operator);

    await step('reset', () => succeeded(operator.operate(['reset', '--all', '--confirm', 'lab']).ended));
    for (const { name } of all) {
      await check(`the firewall of ${name} is as it was`, async () => {
        assert.equal(await listedOn(stage, name), before.get(name));
      });
    }
  },
});
export const firewall = behindFirewalls('external');
export const firewallStacked = {
  ...behindFirewalls('stacked'),
  name: 'firewall-stacked',
  shows: 'the same with stacked etcd',
};

const [ssh, api, etcd, etcdPeers, kubelet] = [22, 6443, 2379, 2380, 10250];

/** Tries every port on which a node listens: from the operator's machine, from a worker and from a master. */
async function onlyFlows(stage: Stage, nodes: readonly LabNode[]): Promise<void> {
  const first = (role: LabNode['role'], but: LabNode) => nodes.find((one) => one.role === role && one !== but);
  for (const node of nodes) {
    const master = node.role === 'master';
    const anybody = master ? [ssh, api] : [ssh];
    assert.deepEqual(await openPorts(stage, node), anybody, `${node.name} from outside`);
    const worker = first('worker', node);
    if (worker) assert.deepEqual(await openPorts(stage, node, worker), [...anybody, kubelet], `${node.name} from ${worker.name}`);
    assert.equal(await takesStrayDatagrams(stage, node, worker), false, `UDP to ${node.name}`);
    const other = first('master', node);
    const ofMasters = master ? [ssh, etcd, etcdPeers, api, kubelet] : [ssh, kubelet];
    if (other) assert.deepEqual(await openPorts(stage, node, other), ofMasters, `${node.name} from ${other.name}`);
  }
}
