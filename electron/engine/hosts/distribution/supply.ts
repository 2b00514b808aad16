import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Chain, buildChain, type BlobProgress, type ChainTopology } from '../../../../shared/bundle/distribution/chain.ts';
import type { BlobDeliveries, Blobs, BlobOrigin } from '../../resources/context.ts';
import { onAbort } from '../../ssh/abort.ts';
import type { KeyPair } from '../../ssh/ssh-key-pair.ts';
import { resetRelays, queryBlobStore } from './relay-verbs.ts';
import { runChain, type ChainResult, type ChainMember } from './transfer.ts';

/** Sends the missing blobs to the hosts of a run, in the background. */
export interface BlobDistributor extends BlobDeliveries {
  /** Stops the distribution, and removes the temporary keys from every host. */
  readonly close: () => Promise<void>;
}

/** Which blobs go to which hosts, in which order, and which hosts can relay them. */
export interface ChainDistributorOptions {
  readonly members: ReadonlyMap<string, ChainMember>;
  /** The digests that are missing on each host. */
  readonly missingDigests: ReadonlyMap<string, readonly string[]>;
  readonly blobs: Blobs;
  readonly key: KeyPair;
  readonly senders: ReadonlySet<string>;
  readonly receivers: ReadonlySet<string>;
}

interface Waiter {
  readonly host: string;
  readonly digests: readonly string[];
  readonly notify: (source: BlobOrigin) => void;
  readonly progress: ((bytes: number) => void) | undefined;
}

/** The interval for polling the hosts' blob stores. It grows with the chain, because each poll loads the hosts. */
const pollIntervalMs = (hosts: number): number => Math.max(400, 100 * hosts);
const REQUEST_TIMEOUT_MS = 10_000;
/** The `BlobOrigin` of blobs that are uploaded directly from the operator's machine. */
const operatorMachine = 'operator';
/** The `source` of a blob that a host receives over the network instead of reading it from its own blob store. */
const networkSource = 'wire';
/** A chain is abandoned after this many polls without new data. */
const MAX_STALLED_POLLS = 150;
/** The hosts of a chain must be ready to receive after this many polls. */
const MAX_READY_POLLS = 75;

/**
 * Sends blobs through relay chains, in which each host forwards data to the next while receiving it. Runs one chain after
 * another, until no blob is missing or no working chain is left.
 */
export class ChainDistributor implements BlobDistributor {
  readonly #options: ChainDistributorOptions;
  readonly #storedBlobs = new Map<string, ReadonlyMap<string, BlobProgress>>();
  /** Hosts that receive everything from the operator's machine, and why. */
  readonly #directUploadReasons = new Map<string, string>();
  /** The unreachable hosts in `#directUploadReasons`. A step's request for blobs shows that its host has been reconnected. */
  readonly #unreachable = new Set<string>();
  readonly #blockedConnections: [string, string][] = [];
  readonly #ready = new Set<string>();
  readonly #waiters = new Set<Waiter>();
  readonly #closing = new AbortController();
  readonly #signal: AbortSignal;
  #running = false;
  #runLoop: Promise<void> = Promise.resolve();

  constructor(options: ChainDistributorOptions, signal: AbortSignal) {
    this.#options = options;
    this.#signal = AbortSignal.any([signal, this.#closing.signal]);
    this.#start();
  }

  #start(): void {
    this.#running = true;
    const end = () => {
      this.#running = false;
      for (const waiter of [...this.#waiters]) this.#notify(waiter);
    };
    this.#runLoop = this.#run(this.#signal).then(end, end);
  }

  waitForBlobs: BlobDistributor['waitForBlobs'] = (host, digests, signal, progress) =>
    new Promise((resolve, reject) => {
      const missing = new Set(this.#options.missingDigests.get(host));
      const distributed = digests.filter((digest) => missing.has(digest));
      if (distributed.length < digests.length || digests.length === 0) {
        resolve({ from: operatorMachine });
        return;
      }
      if (this.#unreachable.delete(host) && !this.#signal.aborted) {
        this.#directUploadReasons.delete(host);
        if (!this.#running) this.#start();
      }
      const waiter: Waiter = {
        host,
        digests,
        progress,
        notify: (source) => {
          stop();
          this.#waiters.delete(waiter);
          resolve(source);
        },
      };
      const stop = onAbort(signal, (reason) => {
        this.#waiters.delete(waiter);
        reject(reason);
      });
      this.#waiters.add(waiter);
      this.#notify(waiter);
    });

  close = async (): Promise<void> => {
    this.#closing.abort();
    await this.#runLoop;
    await Promise.allSettled(
      [...this.#options.members.values()].map(({ node, user }) =>
        node.request([resetRelays(user)], AbortSignal.timeout(REQUEST_TIMEOUT_MS)),
      ),
    );
  };

  async #run(signal: AbortSignal): Promise<void> {
    const { missingDigests, members, blobs, key, senders, receivers } = this.#options;
    const sizes = new Map([...missingDigests.values()].flat().map((digest) => [digest, blobs.size(digest)]));
    for (let round = 0, unexplainedFailures = 0; round < 2 * missingDigests.size + 4 && unexplainedFailures < 3; round++) {
      await this.#poll(undefined, signal);
      const remaining = new Map([...missingDigests].filter(([host]) => !this.#directUploadReasons.has(host)));
      const topology: ChainTopology = { senders, receivers, blocked: this.#blockedConnections };
      const chain = buildChain({ wants: remaining, sizes, storedBlobs: this.#storedBlobs }, topology);
      if (chain === undefined) return;
      const [head, second] = chain.links;
      const needsNetworkTransfer = head?.items.some(({ source }) => source === networkSource) === true;
      if (head && !second && needsNetworkTransfer) {
        this.#fallBackToDirectUpload(head.host, 'no other host can relay to or from it');
        continue;
      }
      const token = randomBytes(16).toString('hex');
      const ready = (hosts: readonly string[], abort: AbortSignal) => this.#waitUntilReady(token, hosts, abort);
      const stopChain = new AbortController();
      const chainSignal = AbortSignal.any([signal, stopChain.signal]);
      const watch = this.#watch(chain, token, chainSignal);
      const transfer = runChain(chain, { members, blobs, key, token, ready }, chainSignal);
      const results = await Promise.race([transfer, watch]).finally(() => {
        stopChain.abort();
        transfer.catch(() => undefined);
      });
      signal.throwIfAborted();
      if (results === undefined || !this.#excludeFailed(chain, results))
        unexplainedFailures += results?.every((result) => result?.outcome === 'done') ? 0 : 1;
    }
  }

  /** Polls the blob store of every remaining host; a host that does not answer is left out. */
  async #poll(token: string | undefined, signal: AbortSignal): Promise<void> {
    const hosts = [...this.#options.members].filter(([host]) => !this.#directUploadReasons.has(host));
    await Promise.all(
      hosts.map(async ([host, { node }]) => {
        try {
          const [{ held: storedBlobs, ready }] = await node.request(
            [queryBlobStore(token)],
            AbortSignal.any([signal, AbortSignal.timeout(REQUEST_TIMEOUT_MS)]),
          );
          this.#storedBlobs.set(host, storedBlobs);
          if (ready && token !== undefined) this.#ready.add(`${token} ${host}`);
        } catch (error) {
          signal.throwIfAborted();
          if (token !== undefined) return;
          this.#unreachable.add(host);
          this.#fallBackToDirectUpload(host, error instanceof Error ? error.message : 'the host is unreachable');
        }
      }),
    );
    for (const waiter of [...this.#waiters]) this.#notify(waiter);
  }

  /**
   * Checks the progress while a chain runs. If the transfer stalls, it blocks the connection that is at fault and ends the
   * chain.
   */
  async #watch({ links }: Chain, token: string, signal: AbortSignal): Promise<undefined> {
    let [previousSum, stalledPolls] = [-1, 0];
    while (stalledPolls < MAX_STALLED_POLLS) {
      await sleep(pollIntervalMs(links.length), undefined, { signal });
      await this.#poll(token, signal);
      const bytes = links.map(({ host, items }) =>
        this.#receivedBytes(
          host,
          items.map(({ digest }) => digest),
        ),
      );
      const sum = bytes.reduce((a, b) => a + b, 0);
      stalledPolls = sum === previousSum ? stalledPolls + 1 : 0;
      previousSum = sum;
      const behind = bytes.findIndex((received, i) => i > 0 && received < (bytes[i - 1] ?? 0));
      if (stalledPolls === MAX_STALLED_POLLS)
        this.#blockConnection(links[behind - 1]?.host ?? links[0]?.host, links[behind]?.host ?? links[1]?.host);
    }
    return undefined;
  }

  async #waitUntilReady(token: string, hosts: readonly string[], signal: AbortSignal): Promise<void> {
    const missing = () => hosts.filter((host) => !this.#ready.has(`${token} ${host}`));
    for (let polls = 0; missing().length > 0; polls++) {
      if (polls > MAX_READY_POLLS) {
        for (const host of missing()) this.#fallBackToDirectUpload(host, 'the host was not ready to receive in time');
        throw new Error('not ready');
      }
      await this.#poll(token, signal);
      if (missing().length > 0) await sleep(100, undefined, { signal });
    }
  }

  /** Excludes the hosts and connections that made a chain fail; returns whether there were any. */
  #excludeFailed({ links }: Chain, results: ChainResult): boolean {
    let hasExcluded = false;
    for (const [i, { host }] of links.entries()) {
      const result = results[i];
      if (result?.outcome === 'failed') this.#fallBackToDirectUpload(host, result.message);
      if (result?.outcome === 'next-host-failed') this.#blockConnection(host, links[i + 1]?.host, result.message);
      hasExcluded ||= result?.outcome === 'failed' || result?.outcome === 'next-host-failed';
    }
    return hasExcluded;
  }

  /**
   * A failed connection is not used again. A host that two others could not send to receives everything from the operator's
   * machine.
   */
  #blockConnection(from: string | undefined, to: string | undefined, reason = 'the transfer stalled'): void {
    if (from === undefined || to === undefined) return;
    this.#blockedConnections.push([from, to]);
    if (this.#blockedConnections.filter(([, other]) => other === to).length > 1)
      this.#fallBackToDirectUpload(to, `${from}: ${reason}`);
  }

  #fallBackToDirectUpload(host: string, reason: string): void {
    if (!this.#directUploadReasons.has(host)) this.#directUploadReasons.set(host, reason);
    for (const waiter of [...this.#waiters]) this.#notify(waiter);
  }

  #receivedBytes(host: string, digests: readonly string[]): number {
    const stored = this.#storedBlobs.get(host);
    return digests.reduce((sum, digest) => sum + Math.min(stored?.get(digest)?.bytes ?? 0, this.#options.blobs.size(digest)), 0);
  }

  #notify({ host, digests, notify, progress }: Waiter): void {
    const stored = this.#storedBlobs.get(host);
    progress?.(this.#receivedBytes(host, digests));
    if (digests.every((digest) => stored?.get(digest)?.complete)) notify({ from: 'store' });
    else if (!this.#running || this.#directUploadReasons.has(host))
      notify({ from: operatorMachine, why: this.#directUploadReasons.get(host) });
  }
}
