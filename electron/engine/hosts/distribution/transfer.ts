import { setTimeout as sleep } from 'node:timers/promises';
import { type Chain, operatorBytes } from '../../../../shared/bundle/distribution/chain.ts';
import { layout } from '../../../../shared/model/layout.ts';
import type { Payload } from '../../node/ask.ts';
import type { Node } from '../../node/node.ts';
import { put } from '../../node/verbs.ts';
import type { Blobs } from '../../resources/context.ts';
import type { KeyPair } from '../../ssh/ssh-key-pair.ts';
import { type Hop, itemList, knownHosts, sshConfig } from './hop-documents.ts';
import { relay, type RelayEnd } from './relay-verbs.ts';

/** A host that can take part in a chain. */
export interface Member extends Hop {
  readonly node: Node;
  /** The addresses from which it may connect to others. */
  readonly from: readonly string[];
}

/** How the relay on each host ended; undefined if the host itself was lost. */
export type ChainEnd = readonly (RelayEnd | undefined)[];

/** What is needed to run a chain. */
export interface ChainContext {
  readonly members: ReadonlyMap<string, Member>;
  readonly blobs: Blobs;
  readonly key: KeyPair;
  /** The id of this chain on the hosts: hexadecimal and unique. */
  readonly token: string;
  /** Resolves when every receiving host is ready. @throws if that takes too long */
  readonly ready: (hosts: readonly string[], signal: AbortSignal) => Promise<void>;
}

/** How long to wait for the results of other hosts after the first has failed, in milliseconds. */
const AFTERMATH = 2_000;

/**
 * Runs a chain: every host gets its list, the name of the next host and the run's key, and becomes ready to receive; then all
 * start at the same time. When one fails, the others are ended. Received data stay, and another chain continues from there.
 */
export async function runChain(chain: Chain, carriage: ChainContext, signal: AbortSignal): Promise<ChainEnd> {
  const { links } = chain;
  const over = new AbortController();
  const all = AbortSignal.any([signal, over.signal]);
  const ready = carriage.ready(
    links.slice(1).map(({ host }) => host),
    all,
  );
  ready.catch(() => over.abort());
  const parts = links.map(async (_, i): Promise<RelayEnd | undefined> => {
    try {
      return await takePart(chain, i, carriage, ready, all);
    } catch {
      return over.signal.aborted ? { how: 'early', said: '' } : undefined;
    }
  });
  const failed = Promise.race(
    parts.map(async (part) => ((await part)?.how === 'done' ? new Promise<never>(() => undefined) : 'failed')),
  );
  const ended = Promise.all(parts);
  try {
    await Promise.race([ended, failed]);
    await Promise.race([ended, sleep(AFTERMATH, undefined, { signal: all })]);
  } catch {
    // aborted while the others were waited for
  } finally {
    over.abort();
  }
  signal.throwIfAborted();
  return await ended;
}

async function takePart(
  chain: Chain,
  at: number,
  carriage: ChainContext,
  ready: Promise<void>,
  signal: AbortSignal,
): Promise<RelayEnd> {
  const { members, key, token, blobs } = carriage;
  const link = chain.links[at];
  const [self, before, next] = [at, at - 1, at + 1].map((i) => members.get(chain.links[i]?.host ?? ''));
  if (!link || !self) throw new Error(`the chain names ${link?.host ?? 'nobody'}, which is no member`);
  const directory = `${layout.run}/relay.${token}`;
  const file = (name: string, text: string) => put(`${directory}/${name}`, 0o600, Buffer.from(text), 'own');
  const hop = next
    ? [file('key', key.private), file('known_hosts', knownHosts(next)), file('config', sshConfig(next, directory))]
    : [];
  await self.node.ask([file('items', itemList(link.items)), ...hop], signal);
  const feeder = before && { user: self.user, from: before.from, key: key.public.trim() };
  const size = 1 + (before ? 0 : operatorBytes(chain));
  const payload: Payload = {
    size,
    open: async function* () {
      await ready;
      yield Buffer.from('.');
      if (before) return;
      for (const { digest, from, source } of link.items) if (source === 'wire') yield* tail(blobs.open(digest), from);
    },
  };
  const [end] = await self.node.ask([relay(token, feeder, payload)], signal);
  return end;
}

/** The part of a blob after this many bytes. */
async function* tail(chunks: AsyncIterable<Buffer>, from: number): AsyncGenerator<Buffer, void> {
  let skip = from;
  for await (const chunk of chunks) {
    if (chunk.length > skip) yield chunk.subarray(skip);
    skip = Math.max(0, skip - chunk.length);
  }
}
