import { z } from 'zod';
import { problem } from '../problems/problem-schema.ts';

// The message protocol between the UI and the engine (the back end), over Electron's message port or a WebSocket.

/** One end of a channel between the UI and the engine: whole messages of JSON data, in order. */
export interface Port {
  readonly send: (message: unknown) => void;
  /** Receives every message from the other side; called once. */
  readonly onMessage: (listener: (message: unknown) => void) => void;
  /** Called once when the channel has ended, whichever side ended it. */
  readonly onClose: (listener: () => void) => void;
  readonly close: () => void;
}

/** How many items of a stream may be unacknowledged. This backpressure bounds memory when the engine is faster than the UI. */
export const maxUnacknowledgedItems = 16;

/** How many requests may be open on one channel. */
export const maxOpenRequests = 256;

/** The id of a request, unique among the open requests of a channel. */
const id = z.int().min(0);

/** Messages from the UI. Only their envelope is checked here: `input` is checked with the schema of its `name`. */
export const fromRenderer = z.discriminatedUnion('type', [
  /** Opens a request: the call or stream `name`. */
  z.strictObject({ type: z.literal('ask'), id, name: z.string().max(64), input: z.unknown() }),
  /** Acknowledges one item of a stream, so that one more may be sent. */
  z.strictObject({ type: z.literal('took'), id }),
  /** Cancels a request. No response follows, except one that was already sent. */
  z.strictObject({ type: z.literal('cancel'), id }),
]);
export type FromRenderer = z.infer<typeof fromRenderer>;

/** Messages from the engine. The last one for a request is `answer`, `end` or `problems`. */
export const fromEngine = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('answer'), id, output: z.unknown() }),
  z.strictObject({ type: z.literal('item'), id, output: z.unknown() }),
  z.strictObject({ type: z.literal('end'), id }),
  z.strictObject({ type: z.literal('problems'), id, problems: z.array(problem).min(1) }),
]);
export type FromEngine = z.infer<typeof fromEngine>;
