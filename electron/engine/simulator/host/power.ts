import { durations } from '../machine/durations.ts';
import { reconcileEtcd } from '../etcd/members.ts';
import type { Host } from '../program/program.ts';
import { startUnit } from './services.ts';
import type { Machine } from '../machine/machine.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';

/** Turns a machine's power off: all processes end, and all connections break. */
export function cutPower(cluster: PracticeCluster, machine: Machine): void {
  reconcileEtcd(cluster);
  machine.powerOff();
  for (const command of machine.commands.values()) command.stop();
  for (const name of machine.units.keys()) machine.setUnit(name, { active: 'inactive' });
  machine.containers.clear();
  machine.etcd = undefined;
  cluster.notify();
}

/**
 * Turns a machine's power on. Resolves when it has booted: memory is empty, boot settings are applied and enabled units are
 * started, whether or not they succeed.
 */
export async function powerOn(host: Host): Promise<void> {
  const { machine, cluster, signal } = host;
  await machine.clock.wait(durations.boot, signal);
  machine.boot();
  const enabled = [...machine.units].filter(([name, unit]) => unit.enabled && machine.unitText(name) !== undefined);
  await Promise.all(enabled.map(([name]) => startUnit(host, name)));
  cluster.notify();
}

/** Powers a host off after this many ms of real time and boots it again, unless it has lost power in the meantime. */
export function schedulePowerCycle({ machine, cluster, programs }: Host, afterMs: number): void {
  const { powerLoss } = machine;
  const powerCycle = () => {
    if (powerLoss.aborted) return;
    cutPower(cluster, machine);
    powerOn({ machine, cluster, programs, signal: new AbortController().signal }).catch(() => undefined);
  };
  setTimeout(powerCycle, afterMs).unref();
}
