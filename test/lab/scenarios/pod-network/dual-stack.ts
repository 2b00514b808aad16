import assert from 'node:assert/strict';
import { join } from 'node:path';
import { defaultVersion } from '../../../../shared/catalog/releases.ts';
import { merge } from '../../../../shared/model/merge.ts';
import { hasKits, hasPrograms } from '../../kit/kit.ts';
import { e2eRecipe, previousVersion } from '../../kit/recipes.ts';
import { firstNicAddresses, inLab, move, networks, newNetwork, onNode } from '../../lab.ts';
import { containerdInContainer } from '../../spec.ts';
import { containerdMirrorConfig, withImages } from '../conformance/images.ts';
import { buildSuite, runSuite, testName } from '../conformance/suite.ts';
import { checkReapplyIsNoOp, expectSuccess } from '../deploy.ts';
import { readHealth } from '../health/status.ts';
import { newestBackup } from '../operator.ts';
import type { Scenario, Stage } from '../stage.ts';
import { upgradeBundle } from '../upgrade/bundle.ts';
import { bundleWithCni, flannelStandIn, lacksCni } from './bundles.ts';
import { checkPowerCycle, checkReset, checkStatus, deployMeshCluster, type MeshCluster } from './cluster.ts';
import { checkMesh } from './mesh.ts';

const checkNodeAddresses = ({ check, lab }: Stage, { kubectl, nodes }: MeshCluster): Promise<void> =>
  check('every node has both addresses, and no IPv6 default route', async () => {
    for (const node of nodes) {
      const addresses = await kubectl([
        'get',
        'node',
        node.name,
        '-o',
        'jsonpath={.status.addresses[?(@.type=="InternalIP")].address}',
      ]);
      assert.deepEqual(addresses.split(' '), firstNicAddresses(node));
      assert.equal(await onNode(lab, node.name, 'ip -6 route show default'), '');
    }
  });

/** Isolates a master as the drill does, and tries both of its addresses meanwhile. */
async function checkDrillIsolatesIpv6(stage: Stage, { operator, nodes }: MeshCluster): Promise<void> {
  await stage.check('the drill passes, and an isolated master is silent in both families', async () => {
    const masters = nodes.filter(({ role }) => role === 'master');
    const addresses = masters.flatMap(firstNicAddresses);
    const silent = new Set<string>();
    const drill = operator.operate(['drill', '--fault', 'master-network']).ended;
    const state = { hasEnded: false };
    void drill.finally(() => (state.hasEnded = true)).catch(() => undefined);
    while (!state.hasEnded)
      await Promise.all(addresses.map((ip) => inLab(stage.lab, ['ping', '-c', '2', '-W', '1', ip]).catch(() => silent.add(ip))));
    await expectSuccess(drill);
    const isolated = masters.filter(({ addresses: [ipv4 = ''] }) => silent.has(ipv4));
    assert.ok(isolated.length > 0);
    assert.deepEqual([...silent].sort(), isolated.flatMap(firstNicAddresses).sort());
  });
}

/** Behind each of the four firewalls. */
export const dualStackFlannel: Scenario = {
  name: 'dual-stack-flannel',
  shows:
    'dual stack with flannel, without an IPv6 default route and behind four firewalls: both families answer, also after the drill and a power cut; a reset leaves no trace',
  minutes: 40,
  expectedSeconds: 600,
  isCached: (lab) => hasPrograms(lab, [flannelStandIn]),
  run: async (stage) => {
    const cluster = await deployMeshCluster(stage, { cni: 'flannel', ipv6: true, firewall: 'each' });
    const { operator, nodes } = cluster;
    await checkNodeAddresses(stage, cluster);
    await checkReapplyIsNoOp(stage, operator);
    await checkStatus(stage, cluster, 'after the deployment');
    await checkDrillIsolatesIpv6(stage, cluster);
    await checkPowerCycle(stage, cluster);
    await checkReset(stage, cluster, nodes);
  },
};

/** Only a worker's IPv6 address changes, and the operator follows the advice of `status`. */
async function checkIpv6Renumbered(stage: Stage, { operator, kubectl, nodes }: MeshCluster): Promise<void> {
  const [old, current] = ['fd00:77::22', 'fd00:77::99'];
  await stage.step('w2 gets another IPv6 address: status says so, and a move needs a shutdown', async () => {
    await onNode(stage.lab, 'w2', `ip address add ${current}/64 dev eth0 nodad && ip address delete ${old}/64 dev eth0`);
    const { findings } = await readHealth(stage, operator);
    assert.ok(findings.some(({ problem }) => problem.code === 'health.ipv6-address-gone' && problem.host === 'w2'));
    assert.deepEqual(
      (await operator.operate(['move']).ended).problems.map(({ code }) => code),
      ['move.still-running'],
    );
  });
  await stage.step('barque shutdown, and barque move', async () => {
    await expectSuccess(operator.operate(['shutdown']).ended);
    await expectSuccess(operator.operate(['move']).ended);
    assert.match(await kubectl(['get', 'node', 'w2', '-o', 'jsonpath={.status.addresses}']), new RegExp(current));
  });
  // the NodePort is tried at the lab's address
  await onNode(stage.lab, 'w2', `ip address add ${old}/64 dev eth0 nodad`);
  await checkMesh(stage, kubectl, nodes, 'at the new IPv6 address');
}

export const dualStackOperations: Scenario = {
  name: 'dual-stack-calico-operations',
  shows:
    'dual stack with calico keeps working through a join, an upgrade by one minor version, a restore, a new IPv6 address, and a move to other IPv4 and IPv6 networks',
  minutes: 50,
  expectedSeconds: 800,
  isCached: async (lab) => (await hasKits(previousVersion)(lab)) && (await hasPrograms(lab, [flannelStandIn])),
  lacks: lacksCni('calico'),
  run: async (stage) => {
    const { lab, step, signal } = stage;
    const deployed = await deployMeshCluster(stage, {
      cni: 'calico',
      ipv6: true,
      firewall: 'nftables',
      version: previousVersion,
      masters: 1,
      workers: 2,
      etcd: 'stacked',
    });
    const { operator, kubectl, nodes } = deployed;
    const operate = (...args: string[]) => step(`barque ${args[0] ?? ''}`, () => expectSuccess(operator.operate(args).ended));

    await operate('node', 'remove', 'w2');
    await deployed.checkRestored(['w2']);
    await step('w2 joins again', () => expectSuccess(operator.run('apply')));
    await checkMesh(stage, kubectl, nodes, 'after the join');

    await operate(
      'upgrade',
      '-b',
      await bundleWithCni(stage, await upgradeBundle(stage, previousVersion, defaultVersion), 'calico'),
    );
    await checkMesh(stage, kubectl, nodes, 'after the upgrade');

    await operate('backup');
    const backup = await newestBackup(operator);
    await kubectl(['delete', 'namespace', 'mesh', '--timeout=120s', '--request-timeout=120s']);
    await operate('restore', backup, '--confirm', 'lab');
    await checkMesh(stage, kubectl, nodes, 'after the restore');

    await checkIpv6Renumbered(stage, deployed);

    const moved = {
      ...deployed,
      nodes: await step('the nodes boot in other networks', () => move(lab, { network: newNetwork, signal })),
    };
    await operate('move', '--prefix', `${networks[0]}.0/24=${newNetwork}.0/24`);
    await checkNodeAddresses(stage, moved);
    await checkMesh(stage, kubectl, moved.nodes, 'after the move');
    await checkStatus(stage, moved, 'after the move');
  },
};

/** The kernel of the lab's machine may have no SCTP sockets. */
const needsSctp = 'pod-Service: sctp';
const reports = join(import.meta.dirname, '../../../../coverage/lab-dual-stack');

export const dualStackE2e: Scenario = {
  name: 'dual-stack-e2e',
  shows:
    "Kubernetes' own dual-stack tests, with stand-in images and without an IPv6 default route; BARQUE_LAB_CNI chooses the CNI",
  minutes: 60,
  expectedSeconds: 700,
  isCached: (lab) => hasPrograms(lab, [e2eRecipe(defaultVersion), flannelStandIn]),
  run: async (stage) => {
    const { programs, images } = await buildSuite(stage, defaultVersion);
    const { operator, nodes } = await deployMeshCluster(stage, {
      cni: process.env['BARQUE_LAB_CNI'] === 'calico' ? 'calico' : 'flannel',
      ipv6: true,
      masters: 1,
      workers: 2,
      edit: (spec) => ({ ...spec, merge: { ...spec.merge, containerd: merge(containerdInContainer, containerdMirrorConfig) } }),
    });
    const selection = {
      reports,
      labels: 'Feature: containsAny IPv6DualStack',
      skipped: [needsSctp],
      focus: process.env['BARQUE_LAB_CASES'],
    };
    const tests = await withImages(stage, nodes, images, () =>
      stage.step(`run the suite; its log is in ${reports}`, () => runSuite(stage, programs, operator.adminConf, selection)),
    );
    const failed = tests.filter(({ State }) => State !== 'passed').map(testName);
    stage.say(`        ${tests.length - failed.length} of ${tests.length} dual-stack tests passed; left out: ${needsSctp}`);
    await stage.check('all of them pass', () => {
      assert.deepEqual(failed, []);
      assert.ok(tests.length > 0);
      return Promise.resolve();
    });
  },
};
