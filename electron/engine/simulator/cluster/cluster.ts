import { orAborted } from '../../ssh/abort.ts';
import type { Clock } from '../machine/clock.ts';
import type { Etcd } from './etcd.ts';
import type { Machine } from '../machine/machine.ts';

/** The state that all practice hosts share: their network, and every etcd with members on their disks. */
export class PracticeCluster {
  /** By name. */
  readonly machines = new Map<string, Machine>();
  readonly #byAddress = new Map<string, Machine>();
  /** Every etcd that was ever created, by its key, in the order of creation. */
  readonly etcds = new Map<string, Etcd>();
  /** The machine that has the VIP. */
  holder: string | undefined;
  /** Counts changes, so that only changed state is saved. */
  changes = 0;
  #waiting: (() => void)[] = [];

  constructor(readonly clock: Clock) {}

  add(machine: Machine): void {
    this.machines.set(machine.config.name, machine);
    this.#byAddress.set(machine.config.address, machine);
  }

  byAddress(address: string): Machine | undefined {
    return this.#byAddress.get(address);
  }

  /** The etcd whose member answers at a peer URL. */
  etcdRunningAt(peerUrl: string): Etcd | undefined {
    const address = /^https?:\/\/([^:/]+)/.exec(peerUrl)?.[1] ?? '';
    const is = this.byAddress(address)?.etcd?.is;
    return is && 'member' in is ? this.etcds.get(is.member.etcd) : undefined;
  }

  /** To be called after a change of the shared state. */
  touch(): void {
    this.changes += 1;
  }

  /** To be called after a change that others may be waiting for. */
  tell(): void {
    this.touch();
    for (const wake of this.#waiting.splice(0)) wake();
  }

  /** Waits until a condition is true. @throws the signal's reason */
  async until(holds: () => boolean, signal: AbortSignal): Promise<void> {
    while (!holds()) await orAborted(new Promise<void>((resolve) => this.#waiting.push(resolve)), signal);
  }
}
