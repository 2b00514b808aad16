import { setTimeout as sleep } from 'node:timers/promises';
import { type Chain, uploadedBytes } from '../../../../shared/bundle/distribution/chain.ts';
import type { Payload } from '../../node/request.ts';
import type { Node } from '../../node/node.ts';
import { put } from '../../node/verbs.ts';
import type { Blobs } from '../../resources/context.ts';
import type { KeyPair } from '../../ssh/ssh-key-pair.ts';
import { type Hop, renderTransferList, renderKnownHosts, renderSshConfig } from './relay-files.ts';
import { relay, type RelayResult } from './relay-verbs.ts';
import { barqueFiles } from '../../../../shared/model/layout.ts';

/** A host that can be part of a relay chain, in which each host forwards bundle blobs to the next over SSH as they arrive. */
export interface ChainMember extends Hop {
  readonly node: Node;
  /** The addresses from which it may connect to others. */
  readonly from: readonly string[];
}

/** How the relay on each host ended; undefined if the host itself was lost. */
export type ChainResult = readonly (RelayResult | undefined)[];

export interface ChainContext {
  readonly members: ReadonlyMap<string, ChainMember>;
  readonly blobs: Blobs;
  readonly key: KeyPair;
  /** The id of this chain on the hosts: hexadecimal and unique. */
  readonly token: string;
  /** Resolves when every receiving host is ready. @throws if that takes too long */
  readonly ready: (hosts: readonly string[], signal: AbortSignal) => Promise<void>;
}

/** How long to wait for the results of other hosts after the first has failed, in milliseconds. */
const FAILURE_GRACE_MS = 2_000;

/**
 * Runs a chain: every host gets its list of blobs, the next host's name and the run's SSH key, and becomes ready to receive;
 * then all start at the same time. When one fails, the others are stopped. Received data is kept, so another chain can resume.
 */
export async function runChain(chain: Chain, context: ChainContext, signal: AbortSignal): Promise<ChainResult> {
  const { links } = chain;
  const stop = new AbortController();
  const chainSignal = AbortSignal.any([signal, stop.signal]);
  const ready = context.ready(
    links.slice(1).map(({ host }) => host),
    chainSignal,
  );
  ready.catch(() => stop.abort());
  const relays = links.map(async (_, i): Promise<RelayResult | undefined> => {
    try {
      return await runRelay(chain, i, context, ready, chainSignal);
    } catch {
      return stop.signal.aborted ? { outcome: 'input-ended', message: '' } : undefined;
    }
  });
  const failed = Promise.race(
    relays.map(async (relayEnd) => ((await relayEnd)?.outcome === 'done' ? new Promise<never>(() => undefined) : 'failed')),
  );
  const ended = Promise.all(relays);
  try {
    await Promise.race([ended, failed]);
    await Promise.race([ended, sleep(FAILURE_GRACE_MS, undefined, { signal: chainSignal })]);
  } catch {
    // aborted while waiting for the other hosts
  } finally {
    stop.abort();
  }
  signal.throwIfAborted();
  return await ended;
}

async function runRelay(
  chain: Chain,
  index: number,
  context: ChainContext,
  ready: Promise<void>,
  signal: AbortSignal,
): Promise<RelayResult> {
  const { members, key, token: chainId, blobs } = context;
  const link = chain.links[index];
  const [self, previous, next] = [index, index - 1, index + 1].map((i) => members.get(chain.links[i]?.host ?? ''));
  if (!link || !self) throw new Error(`relay chain host ${link?.host ?? 'nobody'} not found in the chain's members`);
  const directory = `${barqueFiles.run}/relay.${chainId}`;
  // `own`: a file of Barque, so no backup copy is kept
  const file = (name: string, text: string) => put(`${directory}/${name}`, 0o600, Buffer.from(text), 'own');
  const nextHopFiles = next
    ? [file('key', key.private), file('known_hosts', renderKnownHosts(next)), file('config', renderSshConfig(next, directory))]
    : [];
  await self.node.request([file('items', renderTransferList(link.items)), ...nextHopFiles], signal);
  const sender = previous && { user: self.user, from: previous.from, key: key.public.trim() };
  const size = 1 + (previous ? 0 : uploadedBytes(chain));
  const payload: Payload = {
    size,
    open: async function* () {
      await ready;
      yield Buffer.from('.');
      if (previous) return;
      for (const { digest, from: offset, source } of link.items) {
        // the first host receives the blobs that it lacks from the operator's machine
        const isReceivedOverNetwork = source === 'wire';
        if (isReceivedOverNetwork) yield* skipBytes(blobs.open(digest), offset);
      }
    },
  };
  const [result] = await self.node.request([relay(chainId, sender, payload)], signal);
  return result;
}

/** The part of a blob after this many bytes. */
async function* skipBytes(chunks: AsyncIterable<Buffer>, from: number): AsyncGenerator<Buffer, void> {
  let skip = from;
  for await (const chunk of chunks) {
    if (chunk.length > skip) yield chunk.subarray(skip);
    skip = Math.max(0, skip - chunk.length);
  }
}
