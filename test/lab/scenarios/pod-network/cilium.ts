import assert from 'node:assert/strict';
import { hasPrograms } from '../../kit/kit.ts';
import { ciliumRecipe } from '../../kit/recipes.ts';
import { move, networks, newNetwork, onNode } from '../../lab.ts';
import { checkReapplyIsNoOp, expectSuccess } from '../deploy.ts';
import { checkDrillAgainstClient } from '../drill/measured.ts';
import { newestBackup } from '../operator.ts';
import type { Scenario, Stage } from '../stage.ts';
import { until } from '../until.ts';
import { checkReset, checkStatus, deployMeshCluster, type MeshCluster } from './cluster.ts';
import { checkMesh, checkPolicyDenies } from './mesh.ts';

const isCached: Scenario['isCached'] = (lab) => hasPrograms(lab, [ciliumRecipe]);

/** Barque writes Cilium's permissions and settings itself, so the programs' own complaints count. */
const checkLogs = ({ check }: Stage, { kubectl }: MeshCluster): Promise<void> =>
  check('no agent or operator is denied a request, and every agent is healthy', async () => {
    const system = ['-n', 'kube-system'];
    const logs = await kubectl([...system, 'logs', '--tail=-1', '-l', 'k8s-app in (cilium, cilium-operator)']);
    assert.match(logs, /level=info/);
    assert.deepEqual(logs.match(/.*(forbidden: User|level=fatal).*/gi), null);
    for (const pod of (await kubectl([...system, 'get', 'pods', '-l', 'k8s-app=cilium', '-o', 'name'])).trim().split('\n'))
      assert.match(
        await kubectl([...system, 'exec', pod, '--', 'cilium-dbg', 'status']),
        /Cilium: +Ok .*Controller Status: +(\d+)\/\1 healthy/s,
      );
  });

/** The operator's machine has no route to the pods, so this needs the agents' masquerading. */
const checkEgress = ({ check, signal }: Stage, { kubectl }: MeshCluster, when: string): Promise<void> =>
  check(`${when}: every pod reaches a host outside the cluster`, async () => {
    const ping = (pod: string) => kubectl(['exec', '-n', 'mesh', pod, '--', 'busybox', 'ping', '-c1', '-W2', `${networks[0]}.1`]);
    for (const pod of (await kubectl(['get', 'pods', '-n', 'mesh', '-o', 'name'])).trim().split('\n'))
      await until(pod, 180, () => ping(pod), signal, 2000);
  });

export const cilium: Scenario = {
  name: 'cilium',
  shows:
    'Cilium behind nftables: all pairs of pods, a NetworkPolicy, a second apply, the drill, a reboot, and a reset without traces',
  minutes: 50,
  expectedSeconds: 700,
  isCached,
  run: async (stage) => {
    const cluster = await deployMeshCluster(stage, { cni: 'cilium', firewall: 'nftables' });
    const { operator, kubectl, nodes } = cluster;
    await checkPolicyDenies(stage, kubectl);
    await checkLogs(stage, cluster);
    await stage.check('no program is attached to a NIC of the host', async () => {
      assert.equal(await onNode(stage.lab, 'w1', 'ls /sys/fs/bpf/cilium/devices'), 'cilium_host\ncilium_net\ncilium_vxlan\n');
    });
    await checkReapplyIsNoOp(stage, operator);
    await checkDrillAgainstClient(stage, cluster, 'keepalived');
    await stage.step('barque reboot of a master and the worker', () =>
      expectSuccess(operator.operate(['reboot', '--node', 'm1', '--node', 'w1']).ended),
    );
    await Promise.all(nodes.map(({ name }) => onNode(stage.lab, name, 'sysctl -q --system 2>&1 || :')));
    await checkMesh(stage, kubectl, nodes, "after the reboots, with the hosts' sysctls reloaded");
    await checkStatus(stage, cluster, 'in the end');
    await checkReset(stage, cluster);
  },
};

export const ciliumOperations: Scenario = {
  name: 'cilium-operations',
  shows: 'Cilium keeps working through a firewalld reload, a new VXLAN port, a removal, a restore, a CA rotation and a move',
  minutes: 50,
  expectedSeconds: 800,
  isCached,
  run: async (stage) => {
    const { lab, step, signal } = stage;
    const cluster = await deployMeshCluster(stage, {
      cni: 'cilium',
      firewall: 'firewalld',
      masters: 1,
      workers: 2,
      etcd: 'stacked',
    });
    const { operator, kubectl, nodes } = cluster;
    const operate = (...args: string[]) => step(`barque ${args[0] ?? ''}`, () => expectSuccess(operator.operate(args).ended));

    await checkEgress(stage, cluster, 'after the deployment');
    await step('firewalld reloads its rules', cluster.reloadFirewalls);
    await checkEgress(stage, cluster, 'after the reload');
    await checkMesh(stage, kubectl, nodes, 'after the reload');

    await operate('node', 'remove', 'w2');
    await cluster.checkRestored(['w2']);
    await step('w2 joins again', () => expectSuccess(operator.run('apply')));
    await operator.writeSpec({ ...cluster.specFor(nodes), network: { plugin: { kind: 'cilium', port: 4790 } } });
    await step('the VXLAN port changes', () => expectSuccess(operator.run('apply')));
    await checkMesh(stage, kubectl, nodes, 'after the join, on the new port');

    await operate('backup');
    const backup = await newestBackup(operator);
    await kubectl(['delete', 'namespace', 'mesh', '--timeout=120s', '--request-timeout=120s']);
    await operate('restore', backup, '--confirm', 'lab');
    await checkMesh(stage, kubectl, nodes, 'after the restore');

    for (const phase of ['trust', 'switch', 'drop']) await operate('certs', 'rotate-ca', phase);
    await checkPolicyDenies(stage, kubectl);

    const moved = {
      ...cluster,
      nodes: await step('the nodes boot in another network', () => move(lab, { network: newNetwork, signal })),
    };
    await operate('move', '--prefix', `${networks[0]}.0/24=${newNetwork}.0/24`);
    await checkMesh(stage, kubectl, moved.nodes, 'after the move');
    await checkLogs(stage, moved);
    await checkStatus(stage, moved, 'after the move');
  },
};
