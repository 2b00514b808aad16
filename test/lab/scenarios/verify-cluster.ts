import assert from 'node:assert/strict';
import { type LabNode, movedVip, newNetwork, onNode, vipAddress } from '../lab.ts';
import { readEtcdStatus, type Topology } from './etcd.ts';
import { getObjects, isReady, type Kubectl, kubectlOutside } from './kubectl.ts';
import type { Operator } from './operator.ts';
import { verifyPodNetwork } from './pods.ts';
import type { Stage } from './stage.ts';
import { repositoryOf } from '../../../shared/bundle/find.ts';

/** A cluster on lab nodes. */
export interface Cluster {
  /** After an upgrade the nodes also have older images, which are not pinned. */
  readonly isUpgraded?: true;
  readonly operator: Operator;
  readonly nodes: readonly LabNode[];
  readonly version: string;
  readonly topology: Topology;
  /** The NIC for the cluster. */
  readonly nic: 1 | 2;
  /** How many nodes have the VIP: one, or none if the endpoint has no such address. */
  readonly vipHolderCount: 0 | 1;
}

/** Tests a cluster from outside with kubectl and on the nodes, independent of Barque's own tests. */
export async function verifyClusterExternally(stage: Stage, cluster: Cluster): Promise<Kubectl> {
  const { lab, step, signal } = stage;
  const { nodes, topology, nic, version } = cluster;
  const masters = nodes.filter((node) => node.role === 'master');
  const names = nodes.map((node) => node.name);
  const kubectl = await kubectlOutside(stage, cluster.operator, version);

  await step(`${nodes.length} nodes are Ready, with ${version}, each at its address`, async () => {
    const columns =
      'custom-columns=:.metadata.name,:.status.nodeInfo.kubeletVersion,:.status.addresses[?(@.type=="InternalIP")].address';
    const lines = (await kubectl(['get', 'nodes', '--no-headers', '-o', columns])).trim().split('\n');
    const found = lines.map((line) => line.split(/\s+/)).sort();
    assert.deepEqual(found, nodes.map((node) => [node.name, `v${version}`, node.addresses[nic - 1]]).sort());
    const objects = await getObjects(kubectl, 'nodes');
    assert.deepEqual(
      objects
        .filter(isReady)
        .map((node) => node.metadata.name)
        .sort(),
      [...names].sort(),
    );
  });
  await step('every system pod is Ready', async () => {
    const pods = [
      ...(await getObjects(kubectl, 'pods', '-n', 'kube-system')),
      ...(await getObjects(kubectl, 'pods', '-n', 'kube-flannel')),
    ];
    const notReady = pods.filter((pod) => !isReady(pod));
    // a restarted kubelet reports its static pods as not Ready for about half a second, although they keep running
    const staticPods = notReady.filter(({ metadata, spec }) => metadata.name.endsWith(`-${spec?.nodeName ?? ''}`));
    assert.deepEqual(
      notReady.filter((pod) => !staticPods.includes(pod)).map((pod) => pod.metadata.name),
      [],
    );
    for (const { metadata } of staticPods)
      await kubectl(['-n', 'kube-system', 'wait', '--for=condition=Ready', '--timeout=3s', `pod/${metadata.name}`]);
    assert.equal(pods.filter((pod) => pod.metadata.name.startsWith('kube-apiserver')).length, masters.length);
    assert.equal(pods.filter((pod) => pod.metadata.name.startsWith('kube-flannel')).length, nodes.length);
  });
  await step(`etcd has ${masters.length} voters, all healthy`, async () => {
    const { members } = await readEtcdStatus(lab, masters[0]?.name ?? '', topology);
    assert.equal(members.length, masters.length);
    assert.deepEqual(
      members.filter((member) => member.learner || !member.healthy),
      [],
    );
    assert.equal(members.filter((member) => member.leads).length, 1);
  });
  await verifyVip(stage, cluster);
  await step('every image is pinned, and workers have none of the control plane', async () => {
    for (const node of nodes) {
      const images = await listImages(stage, node.name);
      assert.ok(images.size > 0, `${node.name} has no images`);
      const unpinned = [...images]
        .filter(([, labels]) => !labels.includes('io.cri-containerd.pinned=pinned'))
        .map(([name]) => name);
      const pinned = [...images.keys()].filter((name) => !unpinned.includes(name)).map(repositoryOf);
      const isSuperseded = (name: string) => cluster.isUpgraded === true && pinned.includes(repositoryOf(name));
      assert.deepEqual(
        unpinned.filter((name) => !isSuperseded(name)),
        [],
        `not pinned on ${node.name}`,
      );
      const hasControlPlane = [...images.keys()].some((name) => name.includes('kube-apiserver'));
      assert.equal(hasControlPlane, node.role === 'master', `kube-apiserver's image on ${node.name}`);
    }
  });
  await verifyPodNetwork(stage, kubectl, { nodes: names, image: await findTestImage(stage, names[0] ?? '') });
  signal.throwIfAborted();
  return kubectl;
}

const expectedVip = ({ nodes, nic }: Cluster): string =>
  nodes.some(({ addresses }) => addresses[nic - 1]?.startsWith(`${newNetwork}.`)) ? movedVip : vipAddress(nic);

/** Counts the holders of the VIP. If it has changed, no node may hold the old one. */
export function verifyVip(stage: Stage, cluster: Cluster, vip: string = expectedVip(cluster)): Promise<void> {
  const { nodes, nic, vipHolderCount } = cluster;
  return stage.step(`the VIP is on ${vipHolderCount} node`, async () => {
    if (vip !== vipAddress(nic)) assert.deepEqual(await findVipHolders(stage, nodes, nic), [], 'the old VIP is still held');
    const holders = await findHolders(stage, nodes, vip);
    assert.equal(holders.length, vipHolderCount, `${holders.join(', ') || 'nobody'} holds ${vip}`);
  });
}

/** The nodes that have the VIP. */
export const findVipHolders = (stage: Pick<Stage, 'lab'>, nodes: readonly LabNode[], nic: 1 | 2): Promise<string[]> =>
  findHolders(stage, nodes, vipAddress(nic));

async function findHolders({ lab }: Pick<Stage, 'lab'>, nodes: readonly LabNode[], address: string): Promise<string[]> {
  const outputs = nodes.map(async ({ name }) => [name, await onNode(lab, name, 'ip -o -4 address show')] as const);
  return (await Promise.all(outputs)).filter(([, text]) => text.includes(` ${address}/`)).map(([name]) => name);
}

/** The name of busybox on a node. */
export async function findTestImage(stage: Stage, node: string): Promise<string> {
  const known = [...(await listImages(stage, node)).keys()];
  const image = known.find((name) => name.startsWith('docker.io/library/busybox:'));
  assert.ok(image, `no busybox among ${known.join(', ')}`);
  return image;
}

/** The named images in a node's containerd, with their labels. */
async function listImages({ lab }: Stage, node: string): Promise<Map<string, string>> {
  const socket = '/run/barque/containerd/containerd.sock';
  const list = await onNode(lab, node, `/opt/barque/bin/ctr -a ${socket} -n k8s.io images list`);
  const lines = list.trim().split('\n').slice(1);
  // containerd's CRI plugin adds entries by digest; the kubelet only uses names
  const named = lines.map((line) => [line.split(/\s+/)[0] ?? '', line] as const).filter(([name]) => !name.startsWith('sha256:'));
  return new Map(named);
}
