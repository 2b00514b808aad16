import { z } from 'zod';
import { layout } from '../../../../shared/model/layout.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import { writeData } from '../etcd/data-directory.ts';
import { createEtcd } from '../cluster/etcd.ts';
import { type KubeStore, kubeObjectSchema } from '../cluster/kube-store.ts';
import { type EtcdSettings, readPodSettings, readUnitSettings } from '../etcd/settings.ts';
import type { Machine } from '../machine/machine.ts';
import {
  parseInitDocuments,
  parseJoinDocument,
  buildLabelsAndTaints,
  type Registration,
  stackedEtcdDataDir,
  type UploadedConfig,
} from '../kubeadm/config.ts';
import { buildEtcdManifest } from '../kubeadm/stacked-etcd.ts';
import { savedPractice, savedHost, machineState } from './format.ts';

// Migrates a simulated (practice) cluster that was saved in format v1. In that format hosts had no etcd data on their disks,
// and all shared one set of Kubernetes objects.

/** The shared state in format v1. */
export const practiceV1 = savedPractice.omit({ etcds: true }).extend({
  schema: z.literal('barque-practice/v1'),
  nodes: z.array(
    z.strictObject({
      name: z.string(),
      machine: z.string(),
      registered: z.number(),
      controlPlane: z.boolean(),
      version: z.string(),
    }),
  ),
  objects: z.array(z.strictObject({ object: kubeObjectSchema, since: z.number() })),
  stacked: z.array(z.string()), // the host names of the stacked etcd members
  leader: z.string().optional(),
});
export type PracticeV1 = z.infer<typeof practiceV1>;

/** A host in format v1. */
export const hostV1 = savedHost.extend({
  schema: z.literal('barque-practice-host/v1'),
  state: machineState.omit({ on: true, etcd: true }),
});

interface MemberHost {
  readonly machine: Machine;
  readonly settings: EtcdSettings;
}

/** Converts the shared objects into one etcd and writes its data to the disks of its members. */
export function migrateV1(cluster: PracticeCluster, v1: PracticeV1): void {
  const memberHosts = v1.stacked.length > 0 ? findStackedMembers(cluster, v1.stacked) : findExternalMembers(cluster);
  const [firstMember] = memberHosts;
  if (!firstMember || (v1.nodes.length === 0 && v1.objects.length === 0)) return;
  const initialMembers =
    v1.stacked.length > 0
      ? memberHosts.map(({ settings: { name, peerUrl } }) => ({ name, url: peerUrl }))
      : firstMember.settings.initial;
  const etcd = createEtcd(initialMembers, firstMember.settings.token);
  cluster.etcds.set(etcd.key, etcd);
  for (const { machine, settings } of memberHosts) {
    const member = etcd.findByPeerUrl(settings.peerUrl);
    if (!member) continue;
    etcd.change(member.id, { clientUrls: [settings.clientUrl] });
    etcd.bootstrapped.add(member.id);
    writeData(machine.files, settings.dataDir, { etcd: etcd.key, member: member.id });
    if (machine.config.address === v1.leader) etcd.leader = member.id;
  }
  etcd.hadQuorum = true;
  for (const { object, since } of v1.objects) etcd.store.put(addEtcdConfig(object, firstMember, v1), since);
  for (const node of v1.nodes) migrateNode(cluster, etcd.store, node);
}

function findExternalMembers(cluster: PracticeCluster): MemberHost[] {
  return [...cluster.machines.values()].flatMap((machine) => {
    const settings = machine.unit(layout.etcdUnit) && readUnitSettings(machine);
    return settings ? [{ machine, settings }] : [];
  });
}

/** In v1 the manifests of stacked members were empty, so they are written here. */
function findStackedMembers(cluster: PracticeCluster, hostnames: readonly string[]): MemberHost[] {
  const machines = hostnames.flatMap(
    (hostname) => [...cluster.machines.values()].find((machine) => machine.hostname === hostname) ?? [],
  );
  const dataDir = machines.flatMap(
    (machine) => stackedEtcdDataDir(readInitDocuments(machine)?.cluster.etcd ?? external) ?? [],
  )[0];
  return machines.flatMap((machine, i) => {
    const others = machines
      .slice(0, i)
      .map(({ hostname, config }) => ({ name: hostname, url: `https://${config.address}:2380` }));
    const path = `${layout.staticPods}/etcd.yaml`;
    machine.files.write(path, 0o600, buildEtcdManifest(machine, machine.hostname, dataDir ?? '/var/lib/etcd', others));
    const settings = readPodSettings(machine);
    return settings ? [{ machine, settings }] : [];
  });
}

/** kubeadm's `etcd` section for an external etcd. */
const external = { external: { endpoints: [] } };
const readInitDocuments = ({ files }: Machine) => parseInitDocuments(files.text(layout.kubeadmConfig) ?? '');

/** Adds the etcd section to the kubeadm-config ConfigMap, which in v1 had only the Kubernetes version. */
function addEtcdConfig(object: z.infer<typeof kubeObjectSchema>, { settings }: MemberHost, { stacked }: PracticeV1) {
  if (object.metadata.name !== 'kubeadm-config') return object;
  const { version = 'v1.34.4' } = z.object({ version: z.string().optional() }).safeParse(object['spec']).data ?? {};
  const spec: UploadedConfig = {
    version,
    etcd: stacked.length > 0 ? { local: { dataDir: settings.dataDir, extraArgs: {} } } : external,
  };
  return { ...object, spec };
}

/** Stores a v1 node as a Node object, with the labels and taints from its host's kubeadm configuration. */
function migrateNode(cluster: PracticeCluster, store: KubeStore, node: PracticeV1['nodes'][number]): void {
  const text = cluster.machines.get(node.machine)?.files.text(layout.kubeadmConfig) ?? '';
  const registration: Registration | undefined = (parseInitDocuments(text) ?? parseJoinDocument(text))?.nodeRegistration;
  store.putNode({ ...node, ...buildLabelsAndTaints(registration, node.controlPlane) });
}
