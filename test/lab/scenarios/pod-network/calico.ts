import assert from 'node:assert/strict';
import { checkReapplyIsNoOp, expectSuccess } from '../deploy.ts';
import { checkDrillAgainstClient } from '../drill/measured.ts';
import type { Scenario, Stage } from '../stage.ts';
import { until } from '../until.ts';
import { lacksCni } from './bundles.ts';
import { checkPowerCycle, checkReset, checkStatus, deployMeshCluster, type MeshCluster } from './cluster.ts';
import { checkFirewallReload } from './firewall-reload.ts';
import { checkMesh, checkPolicyDenies } from './mesh.ts';

export const calico: Scenario = {
  name: 'calico',
  shows:
    'Calico behind firewalld: all pairs of pods, a NetworkPolicy, a second apply, a firewall reload, the drill, a reboot, a power cut, a node’s removal and return, and a reset without traces',
  minutes: 50,
  expectedSeconds: 1000,
  lacks: lacksCni('calico'),
  run: async (stage) => {
    const cluster = await deployMeshCluster(stage, { cni: 'calico', firewall: 'firewalld' });
    const { operator, kubectl, nodes } = cluster;
    await checkPolicyDenies(stage, kubectl);
    await checkReapplyIsNoOp(stage, operator);
    await checkFirewallReload(stage, cluster);
    await checkDrillAgainstClient(stage, cluster, 'keepalived');
    await stage.step('barque reboot of a master and the worker', () =>
      expectSuccess(operator.operate(['reboot', '--node', 'm1', '--node', 'w1']).ended),
    );
    await checkMesh(stage, kubectl, nodes, 'after the reboots');
    await checkWorkerLeavesAndReturns(stage, cluster);
    await checkPowerCycle(stage, cluster);
    await checkReset(stage, cluster);
  },
};

async function checkWorkerLeavesAndReturns(stage: Stage, cluster: MeshCluster): Promise<void> {
  const { operator, kubectl, nodes } = cluster;
  const blockOwners = () => kubectl(['get', 'blockaffinities.crd.projectcalico.org', '-o', 'jsonpath={.items[*].spec.node}']);
  await stage.step('barque node remove w1', async () => {
    assert.match(await blockOwners(), /w1/);
    await expectSuccess(operator.operate(['node', 'remove', 'w1']).ended);
  });
  await cluster.checkRestored(['w1']);
  await stage.check('Calico frees the address blocks of w1', async () => {
    await until('no block of w1', 120, async () => !(await blockOwners()).includes('w1') || undefined, stage.signal);
  });
  await operator.writeSpec(cluster.specFor(nodes));
  await stage.step('w1 joins again', () => expectSuccess(operator.run('apply')));
  await checkMesh(stage, kubectl, nodes, 'after the join');
}

export const canal: Scenario = {
  name: 'canal',
  shows: 'Canal: all pairs of pods, a NetworkPolicy, a second apply, and a reset without traces',
  minutes: 20,
  expectedSeconds: 240,
  lacks: lacksCni('canal'),
  run: async (stage) => {
    const cluster = await deployMeshCluster(stage, { cni: 'canal', masters: 1, workers: 2 });
    await checkPolicyDenies(stage, cluster.kubectl);
    await checkMesh(stage, cluster.kubectl, cluster.nodes, 'without the policy');
    await checkReapplyIsNoOp(stage, cluster.operator);
    await checkStatus(stage, cluster, 'in the end');
    await checkReset(stage, cluster);
  },
};
