import { z } from 'zod';

/** Bytes in base64. */
const base64 = z.base64();
const id = z.int().min(0);

/** Messages from the application to the engine's process. `connect` comes with a MessagePort for a new renderer. */
export const toEngine = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('connect') }),
  z.strictObject({ type: z.literal('close') }),
  /** The name of the OS keyring, if one is available; the engine uses it with `keep` messages. */
  z.strictObject({ type: z.literal('keeper'), name: z.string().optional() }),
  /** The reply to `keep`; `bytes` is absent on failure. */
  z.strictObject({ type: z.literal('kept'), id, bytes: base64.optional() }),
]);
export type ToEngine = z.infer<typeof toEngine>;

/** Messages from the engine's process to the application. */
export const fromEngineProcess = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('busy'), busy: z.boolean() }),
  /** A run is waiting for the user to answer a prompt. */
  z.strictObject({ type: z.literal('asked') }),
  /** Asks to encrypt or decrypt a key with the operating system's keyring, which only the main process can use. */
  z.strictObject({ type: z.literal('keep'), id, how: z.enum(['protect', 'recover']), bytes: base64 }),
]);
export type FromEngineProcess = z.infer<typeof fromEngineProcess>;
