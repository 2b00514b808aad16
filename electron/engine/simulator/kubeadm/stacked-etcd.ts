import { layout } from '../../../../shared/model/layout.ts';
import { existingClusterPatch } from '../../../../shared/operations/planner/etcd-bootstrap.ts';
import type { Etcd, InitialMember } from '../cluster/etcd.ts';
import { listRunningMembers } from '../etcd/members.ts';
import type { Machine } from '../machine/machine.ts';
import { type ClusterDocument, stackedEtcdFlags, stackedEtcdImageTag } from './config.ts';
import { KubeadmError } from './error.ts';
import { buildPodManifest, writeStaticPod } from './node.ts';
import { type Call, simulateDelay } from '../program/program.ts';

// Modelled on kubeadm's cmd/kubeadm/app/phases/etcd/local.go.

const buildPeerUrl = ({ config }: Machine): string => `https://${config.address}:2380`;
const pki = `${layout.kubernetesPki}/etcd`;

/** The manifest of a stacked member's static pod. Without other members it creates a new etcd. */
export function buildEtcdManifest(
  machine: Machine,
  name: string,
  dataDir: string,
  others: readonly InitialMember[] = [],
  flags: readonly string[] = [],
  tag?: string,
): string {
  const client = `https://${machine.config.address}:2379`;
  const peer = buildPeerUrl(machine);
  return buildPodManifest(
    'etcd',
    [
      'etcd',
      `--advertise-client-urls=${client}`,
      `--cert-file=${pki}/server.crt`,
      '--client-cert-auth=true',
      `--data-dir=${dataDir}`,
      `--initial-advertise-peer-urls=${peer}`,
      `--initial-cluster=${[...others, { name, url: peer }].map((one) => `${one.name}=${one.url}`).join(',')}`,
      ...(others.length > 0 ? ['--initial-cluster-state=existing'] : []),
      `--key-file=${pki}/server.key`,
      `--listen-client-urls=https://127.0.0.1:2379,${client}`,
      '--listen-metrics-urls=http://127.0.0.1:2381',
      `--listen-peer-urls=${peer}`,
      `--name=${name}`,
      `--peer-cert-file=${pki}/peer.crt`,
      '--peer-client-cert-auth=true',
      `--peer-key-file=${pki}/peer.key`,
      `--peer-trusted-ca-file=${pki}/ca.crt`,
      `--trusted-ca-file=${pki}/ca.crt`,
      ...flags,
    ],
    tag,
  );
}

/** Starts a stacked member as a static pod. */
export function writeEtcdPod(
  call: Call,
  name: string,
  dataDir: string,
  document: ClusterDocument,
  others: readonly InitialMember[] = [],
): void {
  call.machine.files.makeDirectories(dataDir, 0o700);
  // the only patch that changes flags
  const patched = call.machine.files.text(existingClusterPatch.path)?.match(/--[\w=-]+/g) ?? [];
  const flags = [...stackedEtcdFlags(document.etcd), ...patched];
  writeStaticPod(call, 'etcd', buildEtcdManifest(call.machine, name, dataDir, others, flags, stackedEtcdImageTag(document)));
}

/** Before a master joins, every member that has ever started must answer. @throws {KubeadmError} */
export function checkEtcd({ cluster, print }: Call, etcd: Etcd): void {
  print('[check-etcd] Checking that the etcd cluster is healthy\n');
  const up = listRunningMembers(cluster, etcd).map(({ member }) => member.id);
  const unreachable = etcd.members.find(({ id, clientUrls }) => clientUrls.length > 0 && !up.includes(id));
  if (unreachable)
    throw new KubeadmError(
      `error execution phase etcd-join: etcd cluster is not healthy: failed to dial endpoint ${unreachable.clientUrls[0] ?? ''} with maintenance client: context deadline exceeded`,
    );
}

/** Adds the member of a joining master as a learner, starts it, and promotes it when it runs. @throws {KubeadmError} */
export async function joinEtcd(call: Call, etcd: Etcd, name: string, dataDir: string, document: ClusterDocument): Promise<void> {
  const { machine, cluster, print } = call;
  const url = buildPeerUrl(machine);
  const existing = etcd.members.filter((member) => member.peerUrls[0] !== url);
  if (!etcd.findByPeerUrl(url)) {
    etcd.add(url, true, machine.seconds());
    cluster.notify();
  }
  print('[etcd] Announced new etcd member joining to the existing etcd cluster\n');
  print('[etcd] Creating static Pod manifest for "etcd"\n');
  const others = existing.map((member) => ({ name: member.name, url: member.peerUrls[0] ?? '' }));
  writeEtcdPod(call, name, dataDir, document, others);
  print('[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s\n');
  const findLocalMember = () => listRunningMembers(cluster, etcd).find((running) => running.machine === machine);
  for (const deadline = machine.clock.now() + timeoutMs; !findLocalMember();) {
    if (machine.clock.now() > deadline)
      throw new KubeadmError('error execution phase etcd-join: timeout waiting for etcd cluster to be available');
    await simulateDelay(call, 500);
  }
  const { id = '' } = findLocalMember()?.member ?? {};
  etcd.change(id, { learner: false });
  cluster.notify();
}

/** How long kubeadm waits for a member, in ms. */
const timeoutMs = 40_000;
