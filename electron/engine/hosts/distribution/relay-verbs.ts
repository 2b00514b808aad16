import { z } from 'zod';
import type { BlobProgress } from '../../../../shared/bundle/distribution/chain.ts';
import { extractEvidence } from '../../ssh/evidence.ts';
import { requireSuccess, type NodeRequest, type Payload } from '../../node/request.ts';

// Requests for relaying a bundle's blobs along a chain of hosts: each host stores them and forwards them to the next.

/** Whether a host can receive and send blobs in a relay chain. */
export interface RelayCapabilities {
  readonly receives: boolean;
  readonly sends: boolean;
}

/** The blobs that a host has, by digest, and whether the given relay is ready to receive. */
export interface BlobStoreState {
  readonly held: ReadonlyMap<string, BlobProgress>;
  readonly ready: boolean;
}

/** How a relay ended. `failed` means that this host itself failed. */
export interface RelayResult {
  readonly outcome: 'done' | 'next-host-failed' | 'failed' | 'input-ended';
  readonly message: string;
}

/** The sender that a relay accepts: the key (`ecdsa-sha2-nistp256 AAAA…`), the source addresses, and the user on the host. */
export interface RelaySender {
  readonly user: string;
  readonly from: readonly string[];
  readonly key: string;
}

const splitLines = (output: Buffer): string[] => output.toString('utf8').split('\n').slice(0, 100_000);

/** Cleans up after interrupted relays, and returns the host's capabilities. */
export const resetRelays = (user: string): NodeRequest<RelayCapabilities> => ({
  verb: 'relays',
  args: [user],
  seconds: 60,
  read: (answer) => {
    const capabilities = new Set(splitLines(requireSuccess(answer)));
    return { receives: capabilities.has('receives'), sends: capabilities.has('sends') };
  },
});

/** The blobs that the host has. */
export const queryBlobStore = (token = ''): NodeRequest<BlobStoreState> => ({
  verb: 'stored',
  args: token === '' ? [] : [token],
  seconds: 60,
  read: (answer) => {
    const lines = splitLines(requireSuccess(answer));
    const blobs = lines.flatMap((line): [string, BlobProgress][] => {
      const [, hex, part, bytes] = /^([0-9a-f]{64})(\.part)? (\d{1,15})$/.exec(line) ?? [];
      return hex === undefined ? [] : [[`sha256:${hex}`, { bytes: Number(bytes), complete: part === undefined }]];
    });
    return { held: new Map(blobs), ready: lines.includes('ready') };
  },
});

const outcomeByStatus: Readonly<Record<number, RelayResult['outcome']>> = {
  0: 'done',
  20: 'next-host-failed',
  22: 'input-ended',
};
/** Long, because a link may be slow. A stalled transfer is detected by polling the hosts. */
const RELAY_TIMEOUT_SECONDS = 12 * 3600;

/** Makes the host receive and forward the blobs in the relay's transfer list. Resolves when all have been forwarded. */
export const relay = (token: string, sender: RelaySender | undefined, payload: Payload): NodeRequest<RelayResult> => ({
  verb: 'relay',
  args: [
    String(payload.size),
    z
      .string()
      .regex(/^[0-9a-f]{16,64}$/)
      .parse(token),
    ...(sender === undefined ? [] : [sender.user, sender.from.join(','), sender.key]),
  ],
  seconds: RELAY_TIMEOUT_SECONDS,
  long: true,
  payload,
  read: ({ status, errors }) => ({
    outcome: outcomeByStatus[status] ?? 'failed',
    message: extractEvidence(errors.toString('utf8'), 3).join('; '),
  }),
});
