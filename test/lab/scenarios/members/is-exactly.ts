import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type LabNode, onNode } from '../../lab.ts';
import { etcdSays } from '../etcd.ts';
import { getObjects, type Kubectl } from '../kubectl.ts';
import { type Cluster, holdersOf } from '../proofs.ts';
import type { Stage } from '../stage.ts';

const namesOf = (nodes: readonly { readonly name: string }[]): string[] => nodes.map(({ name }) => name).sort();
const addressOf = ({ addresses }: LabNode): string => addresses[0] ?? '';

/**
 * Checks without Barque that etcd, Kubernetes, the lists on the nodes and the certificates know the cluster's nodes and no others.
 * @param lost former masters that may come back: they stay among Keepalived's peers
 */
export async function checkMembership(stage: Stage, cluster: Cluster, kubectl: Kubectl, lost: readonly LabNode[]): Promise<void> {
  const { lab, check } = stage;
  const { nodes, topology, operator, card } = cluster;
  const masters = nodes.filter(({ role }) => role === 'master');
  const printed = (on: readonly LabNode[], path: string) =>
    Promise.all(on.map(async (node) => [node, await onNode(lab, node.name, `cat ${path}`)] as const));
  await check(`etcd's voters and the Node objects are those of the spec: ${namesOf(masters).join(', ')}`, async () => {
    const { members } = await etcdSays(lab, masters[0]?.name ?? '', topology);
    assert.deepEqual(namesOf(members), namesOf(masters));
    assert.ok(members.every(({ healthy, learner }) => healthy && !learner));
    assert.deepEqual(namesOf((await getObjects(kubectl, 'nodes')).map(({ metadata }) => metadata)), namesOf(nodes));
  });
  await check("so are the hosts files and Keepalived's peers", async () => {
    for (const [{ name }, hosts] of await printed(nodes, '/etc/hosts')) {
      assert.deepEqual([...hosts.matchAll(/^10\.\S+ (\w+)/gm)].map(([, host]) => host).sort(), namesOf(nodes), name);
    }
    for (const [master, settings] of await printed(masters, '/etc/barque/keepalived/keepalived.conf')) {
      const peers = /unicast_peer \{([^}]*)\}/.exec(settings)?.[1]?.trim().split(/\s+/) ?? [];
      assert.deepEqual(peers.sort(), [...masters.filter((one) => one !== master), ...lost].map(addressOf).sort(), master.name);
    }
    assert.equal((await holdersOf(stage, nodes, card)).length, 1);
  });
  await check("so are the API servers' certificates, on the masters and in the workspace", async () => {
    const pki = join(operator.workspace, 'pki');
    const kept = (await readdir(pki)).flatMap((file) => /^pki\.apiserver\.(\w+)\.crt$/.exec(file)?.[1] ?? []);
    assert.deepEqual(kept.sort(), namesOf(masters));
    for (const master of masters) {
      const used = new X509Certificate(await onNode(lab, master.name, 'cat /etc/kubernetes/pki/apiserver.crt'));
      const stored = new X509Certificate(await readFile(join(pki, `pki.apiserver.${master.name}.crt`)));
      assert.equal(used.fingerprint256, stored.fingerprint256, master.name);
      // kubectl verifies that the server has a certificate of the cluster for this address
      await kubectl(['--server', `https://${addressOf(master)}:6443`, 'get', '--raw', '/readyz']);
    }
  });
}
