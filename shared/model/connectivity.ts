import { z } from 'zod';

const text = z.string().max(4096);

/**
 * Why a connection could not be tested: the target's `firewall` is not open yet; another process `listens` on the port and
 * ignores the probe; the sender is missing a `program`; `ping` gets no reply; the `time` limit was reached.
 */
export const notTriedReasons = ['firewall', 'listens', 'program', 'ping', 'time'] as const;
export type NotTriedReason = (typeof notTriedReasons)[number];

/** A connection test to another node that failed or was skipped. */
export const missedConnection = z.strictObject({
  /** `TCP 2379`, `UDP 8472`, `VRRP`, `IPIP`, `MTU 1500` or `name`. */
  flow: text,
  /** The other node, by its name in the spec. */
  to: text,
  outcome: z.enum(['failed', ...notTriedReasons]),
  /** The address that the name resolved to instead. */
  found: z.ipv4().optional(),
});
export type MissedConnection = z.infer<typeof missedConnection>;

/**
 * The result of a host's connectivity check, with stored keys. `as`: the inputs of the check (the host's address and expected
 * inbound flows). `missed`: the tests that failed or were skipped.
 */
export const connectivityResult = z.strictObject({ as: text, missed: z.array(missedConnection) });
