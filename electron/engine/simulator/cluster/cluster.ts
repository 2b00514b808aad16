import { raceAbort } from '../../ssh/abort.ts';
import type { Clock } from '../machine/clock.ts';
import type { Etcd } from './etcd.ts';
import type { Machine } from '../machine/machine.ts';

/** The state that all simulated hosts share: their network and their etcd clusters. */
export class PracticeCluster {
  /** The simulated hosts, by name. */
  readonly machines = new Map<string, Machine>();
  /** Every etcd cluster that was ever created, by its key, in the order of creation. */
  readonly etcds = new Map<string, Etcd>();
  /** The machine that has the VIP. */
  vipHolder: string | undefined;
  /** Counts changes, so that only changed state is saved. */
  changes = 0;
  #waiters: (() => void)[] = [];

  constructor(readonly clock: Clock) {}

  add(machine: Machine): void {
    this.machines.set(machine.config.name, machine);
  }

  findByAddress(address: string): Machine | undefined {
    for (const machine of this.machines.values()) if (machine.config.address === address) return machine;
    return undefined;
  }

  /** The etcd cluster of the member that listens at a peer URL. */
  findEtcdByPeer(peerUrl: string): Etcd | undefined {
    const address = /^https?:\/\/([^:/]+)/.exec(peerUrl)?.[1] ?? '';
    const { is: startOutcome } = this.findByAddress(address)?.etcd ?? {};
    return startOutcome && 'member' in startOutcome ? this.etcds.get(startOutcome.member.etcd) : undefined;
  }

  /** Marks the shared state as changed, so that it is saved. */
  touch(): void {
    this.changes += 1;
  }

  /** Like `touch`, and also wakes the callers of `waitUntil`. */
  notify(): void {
    this.touch();
    for (const wake of this.#waiters.splice(0)) wake();
  }

  /** Waits until a condition is true. @throws the signal's reason */
  async waitUntil(condition: () => boolean, signal: AbortSignal): Promise<void> {
    while (!condition()) await raceAbort(new Promise<void>((resolve) => this.#waiters.push(resolve)), signal);
  }
}
