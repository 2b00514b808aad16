import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { onAbort } from '../ssh/abort.ts';
import type { Transport } from '../ssh/transport.ts';
import type { Answer, NodeRequest } from './request.ts';
import { Channel, type HelperDirectories } from './channel.ts';

/** By default sshd allows ten sessions on a connection (MaxSessions); this many are enough for a host. */
const MAX_CHANNELS = 3;
interface Waiter {
  /** Whether the request blocks or transfers much data. */
  readonly isLongRunning: boolean;
  readonly resolve: (channel: Channel) => void;
  readonly reject: (error: unknown) => void;
  readonly signal: AbortSignal;
}

/**
 * The SSH channels to a host. A new one is opened only when all others are busy. Long-running requests leave one channel free for
 * short ones, if the host allows more than one. A broken channel is replaced when it is needed again.
 */
export class ChannelPool {
  readonly #transport: Transport;
  readonly #directories: HelperDirectories;
  readonly #idle: Channel[] = [];
  readonly #busy = new Set<Channel>();
  #waiting: Waiter[] = [];
  #opening = 0;
  #longRequests = 0;
  #maxChannels = MAX_CHANNELS;
  #closed = false;

  constructor(transport: Transport, directories: HelperDirectories) {
    this.#transport = transport;
    this.#directories = directories;
  }

  /** Sends requests over a free channel, or waits for one. */
  async exchange(requests: readonly NodeRequest<unknown>[], signal: AbortSignal): Promise<Answer[]> {
    const isLongRunning = requests.some((request) => request.long);
    const channel = await this.#acquire(isLongRunning, signal);
    try {
      return await channel.exchange(requests, signal);
    } finally {
      this.#busy.delete(channel);
      if (isLongRunning) this.#longRequests--;
      if (this.#closed) channel.close();
      else if (!channel.broken) this.#idle.push(channel);
      this.#dispatch();
    }
  }

  /** Gives up a channel for good, so that sshd allows another session. Returns false if that would be the only one. */
  async freeSession(): Promise<boolean> {
    const count = this.#busy.size + this.#opening + this.#idle.length;
    if (count < 2) return false;
    this.#maxChannels = count - 1;
    const channel = await this.#acquire(false, new AbortController().signal);
    this.#busy.delete(channel);
    channel.close();
    await channel.ended;
    this.#dispatch();
    return true;
  }

  close(): void {
    this.#closed = true;
    for (const channel of this.#idle.splice(0)) channel.close();
    const ended = new ProblemError(problem('root.shell-ended', { exit: 'closed' }, { host: this.#transport.host }));
    for (const channel of this.#busy) channel.destroy(ended);
    for (const waiter of this.#waiting.splice(0)) waiter.reject(ended);
  }

  #acquire(isLongRunning: boolean, signal: AbortSignal): Promise<Channel> {
    return new Promise<Channel>((resolve, reject) => {
      let stopListening = () => {};
      const waiter: Waiter = {
        isLongRunning,
        signal,
        resolve: (channel) => {
          stopListening();
          resolve(channel);
        },
        reject: (error) => {
          stopListening();
          reject(error instanceof Error ? error : new Error(String(error)));
        },
      };
      this.#waiting.push(waiter);
      stopListening = onAbort(signal, (reason) => {
        this.#waiting = this.#waiting.filter((other) => other !== waiter);
        reject(reason);
      });
      this.#dispatch();
    });
  }

  /** Gives free channels to waiting requests, in their order. */
  #dispatch(): void {
    for (const waiter of [...this.#waiting]) {
      if (waiter.isLongRunning && this.#longRequests >= Math.max(1, this.#maxChannels - 1)) continue;
      const channel = this.#takeIdle();
      if (channel) this.#assign(waiter, channel);
      else if (this.#busy.size + this.#opening < this.#maxChannels) void this.#open(waiter);
      else return;
    }
  }

  #takeIdle(): Channel | undefined {
    for (let channel = this.#idle.pop(); channel; channel = this.#idle.pop()) if (!channel.broken) return channel;
    return undefined;
  }

  #assign(waiter: Waiter, channel: Channel): void {
    this.#waiting = this.#waiting.filter((other) => other !== waiter);
    this.#busy.add(channel);
    if (waiter.isLongRunning) this.#longRequests++;
    waiter.resolve(channel);
  }

  async #open(waiter: Waiter): Promise<void> {
    this.#waiting = this.#waiting.filter((other) => other !== waiter);
    this.#opening++;
    if (waiter.isLongRunning) this.#longRequests++;
    try {
      if (this.#closed) throw new ProblemError(problem('root.shell-ended', { exit: 'closed' }, { host: this.#transport.host }));
      const channel = await Channel.open(this.#transport, this.#directories, waiter.signal);
      this.#opening--;
      this.#busy.add(channel);
      waiter.resolve(channel);
    } catch (error) {
      this.#opening--;
      if (waiter.isLongRunning) this.#longRequests--;
      const others = this.#busy.size + this.#opening + this.#idle.length;
      if (
        others > 0 &&
        !waiter.signal.aborted &&
        error instanceof ProblemError &&
        error.problems[0].code === 'ssh.no-more-sessions'
      ) {
        this.#maxChannels = others;
        this.#waiting.unshift(waiter);
      } else waiter.reject(error);
    }
    this.#dispatch();
  }
}
