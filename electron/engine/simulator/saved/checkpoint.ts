import type { PracticeCluster } from '../cluster/cluster.ts';
import { Etcd } from '../cluster/etcd.ts';
import type { Machine } from '../machine/machine.ts';

// Copies the simulator's state in memory, for tests that try many things from one state. Unlike the saved format it loses nothing but
// running commands. Values are never modified, so only their containers are copied.

/** Returns to the state at a checkpoint, any number of times. No client may be connected. */
export type Rewind = () => void;

function keepMap<K, V>(map: Map<K, V>, entries: readonly (readonly [K, V])[] = [...map]): Rewind {
  return () => {
    map.clear();
    for (const [key, value] of entries) map.set(key, value);
  };
}

function keepSet<V>(set: Set<V>): Rewind {
  const values = [...set];
  return () => {
    set.clear();
    for (const value of values) set.add(value);
  };
}

function keepMachine(machine: Machine): Rewind {
  const { config, etcd, swapKib, reportedAddress, isKubeletMuted, firewall, firewallRules, isPoweredOn } = machine;
  const { sysctls, units, unitConfigHashes, journals, containers, loadedAtStart, images } = machine;
  const files = [...machine.files.entries()];
  const commands = [...machine.commands].map(
    ([key, command]) => [key, { ...command, state: command.state === 'running' ? 'lost' : command.state }] as const,
  );
  const parts = [
    ...[sysctls, units, unitConfigHashes, journals, containers, loadedAtStart, images].map((map) =>
      keepMap<string, unknown>(map),
    ),
    ...[machine.modules, machine.content, machine.faults].map((set) => keepSet<string>(set)),
    keepMap(machine.commands, commands),
  ];
  return () => {
    machine.powerOff();
    for (const command of machine.commands.values()) command.stop();
    if (isPoweredOn) machine.boot();
    machine.files.restore(files);
    for (const rewind of parts) rewind();
    Object.assign(machine, { config, etcd, swapKib, reportedAddress, isKubeletMuted, firewall, firewallRules });
  };
}

function copyEtcd({ key, id, token, bootstrapped, hadQuorum, leader, term, members, store }: Etcd): Etcd {
  return new Etcd({ key, id, token, born: [...bootstrapped], served: hadQuorum, leader, term }, members, store.copy());
}

export function checkpoint(cluster: PracticeCluster): Rewind {
  const machines = [...cluster.machines.values()].map(keepMachine);
  const etcds = [...cluster.etcds.values()].map(copyEtcd);
  const { vipHolder } = cluster;
  return () => {
    for (const rewind of machines) rewind();
    cluster.etcds.clear();
    for (const etcd of etcds) cluster.etcds.set(etcd.key, copyEtcd(etcd));
    cluster.vipHolder = vipHolder;
  };
}
