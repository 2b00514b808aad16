import { z } from 'zod';

/** Empty input, or an empty response. */
export const nothing = z.strictObject({});
/** A path on the engine's machine. */
export const path = z.string().min(1).max(4096);
export const runOutcome = z.enum(['success', 'failed', 'cancelled']);
/** The name of a host in the spec. */
export const host = z.string().min(1).max(253);
/** A public signing key in text form. */
export const publicKey = z.string().regex(/^ed25519:[A-Za-z0-9_-]{43}$/);
/** Milliseconds since the epoch. */
export const instant = z.number();
