import { z } from 'zod';
import { kernelDefaults } from '../machine/debian.ts';
import { practiceFault } from '../../../../shared/contract/practice.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import { memberData, type Machine } from '../machine/machine.ts';
import { join } from 'node:path';
import { Etcd } from '../cluster/etcd.ts';
import { savedStore, serializeStore, deserializeStore } from '../cluster/saved-store.ts';

// The on-disk format of practice (simulated) hosts, so that they survive a restart of Barque. Its keys are stored names.

/** The names of the formats of the shared state and of a host. */
export const practiceSchema = 'barque-practice/v2';
export const hostSchema = 'barque-practice-host/v2';

/** The file of the shared state. Its name is part of the format. */
export const practiceFile = (dir: string): string => join(dir, 'harbour.json');
export const hostsDirectory = (dir: string): string => join(dir, 'hosts');
export const hostFile = (dir: string, name: string): string => join(hostsDirectory(dir), `${name}.json`);

const base64 = z.base64().transform((text) => Buffer.from(text, 'base64'));
/** A file's modification time: `changed` in seconds since the epoch, `since` in simulated time. */
const timestamps = { changed: z.number(), since: z.number() };
const entry = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('file'), mode: z.number(), content: base64, ...timestamps }),
  z.strictObject({ type: z.literal('directory'), mode: z.number(), ...timestamps }),
  z.strictObject({ type: z.literal('link'), to: z.string(), ...timestamps }),
  z.strictObject({ type: z.literal('other'), mode: z.number(), ...timestamps }),
]);
const keyPair = z.strictObject({ private: z.string(), public: z.string() });
const pairs = <T extends z.ZodType>(value: T) => z.array(z.tuple([z.string(), value]));

export const machineState = z.strictObject({
  files: pairs(entry),
  sysctls: pairs(z.string()),
  modules: z.array(z.string()),
  units: pairs(
    z.strictObject({
      active: z.enum(['active', 'activating', 'inactive', 'failed']),
      enabled: z.boolean(),
      since: z.number(),
      entered: z.number(), // like `since`, when it entered this state, but in seconds since the epoch
      runs: z.string(), // the ExecStart command line
    }),
  ),
  stamps: pairs(z.string()), // the configuration hashes of started units
  containers: pairs(z.strictObject({ since: z.number(), entered: z.number() })).default([]),
  images: pairs(z.strictObject({ digest: z.string(), pinned: z.boolean() })),
  content: z.array(z.string()), // the digests in containerd's content store
  commands: pairs(
    z.strictObject({
      unit: z.string(),
      argv: z.array(z.string()),
      cluster: z.string(),
      state: z.enum(['finished', 'lost']),
      status: z.number().optional(),
      output: base64,
    }),
  ),
  faults: z.array(practiceFault),
  swapKib: z.number(),
  firewall: z.string().optional(),
  /** The firewall rules that Barque has added. */
  opened: z.array(z.string()).default([]),
  /** Whether it is powered on. */
  on: z.boolean(),
  etcd: z
    .strictObject({
      container: z.number().optional(),
      since: z.number().optional(),
      name: z.string(),
      dataDir: z.string(),
      clientUrl: z.string(),
      certificate: z.string().optional(),
      /** The outcome of starting etcd: the running member, or the error. */
      is: z.union([z.strictObject({ member: memberData }), z.strictObject({ failure: z.string() })]),
    })
    .optional(),
});

const hex = z.string().regex(/^[0-9a-f]{1,16}$/);

/** An etcd cluster with its data. `born` lists the bootstrapped members, and `served` is whether it ever had quorum. */
const savedEtcd = z.strictObject({
  key: z.string(),
  id: hex,
  token: z.string(),
  born: z.array(hex),
  served: z.boolean(),
  leader: hex.optional(),
  term: z.number(),
  members: z.array(
    z.strictObject({
      id: hex,
      name: z.string(),
      peerUrls: z.array(z.string()),
      clientUrls: z.array(z.string()),
      learner: z.boolean(),
    }),
  ),
  ...savedStore.shape,
});
type SavedEtcd = z.infer<typeof savedEtcd>;

/** Every etcd cluster of the simulated hosts, in the saved format. */
const serializeEtcds = ({ etcds }: PracticeCluster) =>
  [...etcds.values()].map((etcd) => ({
    key: etcd.key,
    id: etcd.id,
    token: etcd.token,
    born: [...etcd.bootstrapped],
    served: etcd.hadQuorum,
    ...(etcd.leader === undefined ? {} : { leader: etcd.leader }),
    term: etcd.term,
    members: etcd.members.map((member) => ({ ...member, peerUrls: [...member.peerUrls], clientUrls: [...member.clientUrls] })),
    ...serializeStore(etcd.store),
  }));

/** Restores a saved etcd. */
function restoreEtcd(cluster: PracticeCluster, saved: SavedEtcd): void {
  cluster.etcds.set(saved.key, new Etcd(saved, saved.members, deserializeStore(saved)));
}

/** A host and the settings of its SSH server. Each host is saved in a separate file. */
export const savedHost = z.strictObject({
  schema: z.literal(hostSchema),
  name: z.string(),
  port: z.number(),
  hostKey: keyPair,
  otherKey: keyPair, // the host key after a simulated change
  state: machineState,
});
export type SavedHost = z.infer<typeof savedHost>;

/** The state that all hosts share. */
export const savedPractice = z.strictObject({
  schema: z.literal(practiceSchema),
  masters: z.number(),
  workers: z.number(),
  speed: z.number(),
  /** The simulated time. */
  now: z.number(),
  password: z.string(),
  login: keyPair,
  etcds: z.array(savedEtcd),
  /** The host that has the VIP. */
  holder: z.string().optional(),
});
export type SavedPractice = z.infer<typeof savedPractice>;

/**
 * The state of a machine in the saved format. A running command is saved as `lost`: it dies when Barque exits, as in a power cut.
 */
export function serializeMachine(machine: Machine): z.input<typeof machineState> {
  return {
    files: [...machine.files.entries()].map(([path, saved]) => [
      path,
      saved.type === 'file' ? { ...saved, content: saved.content.toString('base64') } : saved,
    ]),
    sysctls: [...machine.sysctls],
    modules: [...machine.modules],
    units: [...machine.units],
    stamps: [...machine.unitConfigHashes],
    containers: [...machine.containers],
    images: [...machine.images],
    content: [...machine.content],
    commands: [...machine.commands].map(([key, { unit, argv, cluster, state, status, output }]) => [
      key,
      {
        unit,
        argv: [...argv],
        cluster,
        state: state === 'finished' ? state : 'lost',
        ...(status === undefined ? {} : { status }),
        output: output.toString('base64'),
      },
    ]),
    faults: [...machine.faults],
    swapKib: machine.swapKib,
    ...(machine.firewall !== undefined && { firewall: machine.firewall }),
    opened: [...machine.firewallRules],
    on: machine.isPoweredOn,
    ...(machine.etcd && { etcd: machine.etcd }),
  };
}

/** Restores a machine. */
export function restoreMachine(machine: Machine, state: SavedHost['state']): void {
  const { stamps: unitConfigHashes, opened: firewallRules, on: isPoweredOn } = state;
  machine.files.restore(state.files);
  machine.loadAddress();
  const refill = <V>(map: Map<string, V>, saved: readonly (readonly [string, V])[]) => {
    map.clear();
    for (const [key, value] of saved) map.set(key, value);
  };
  // hosts that an earlier release saved lack the settings that were added since
  refill(machine.sysctls, [...kernelDefaults, ...state.sysctls]);
  refill(machine.units, state.units);
  refill(machine.unitConfigHashes, unitConfigHashes);
  refill(machine.containers, state.containers);
  refill(machine.images, state.images);
  refill(
    machine.commands,
    state.commands.map(([key, command]) => [
      key,
      { ...command, status: command.status, stop: () => undefined, ended: Promise.resolve() },
    ]),
  );
  if (!isPoweredOn) machine.powerOff();
  machine.etcd = state.etcd;
  for (const name of state.modules) machine.modules.add(name);
  for (const digest of state.content) machine.content.add(digest);
  for (const fault of state.faults) machine.faults.add(fault);
  machine.swapKib = state.swapKib;
  machine.firewall = state.firewall;
  machine.firewallRules = firewallRules;
}

/** The shared state in the saved format. */
export const serializeCluster = (cluster: PracticeCluster) => ({
  etcds: serializeEtcds(cluster),
  ...(cluster.vipHolder === undefined ? {} : { holder: cluster.vipHolder }),
});

/** Restores the shared state. */
export function restoreCluster(cluster: PracticeCluster, saved: SavedPractice): void {
  for (const etcd of saved.etcds) restoreEtcd(cluster, etcd);
  cluster.vipHolder = saved.holder;
}
