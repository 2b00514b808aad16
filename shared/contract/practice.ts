import { z } from 'zod';
import { draft } from '../spec/draft/draft.ts';
import { clusterSummary } from './clusters.ts';
import { call } from './define.ts';
import { host, nothing, path } from './scalars.ts';

/** The faults that can be injected into the simulated hosts of practice mode. */
export const practiceFaults = [
  'wrong-password',
  'disk-full',
  'host-key-changed',
  'join-fails',
  'connection-lost',
  'clock-skewed',
  'address-taken', // another machine uses the VIP
  'helm-removed', // security software deletes the helm binary
  'programs-forbidden', // security software blocks the execution of Barque's binaries
  'power-off',
] as const;
export const practiceFault = z.enum(practiceFaults);
export type PracticeFault = z.infer<typeof practiceFault>;

/**
 * A simulated fault of a host. `shows` is what an operator would see on the host itself, such as the new password or the
 * fingerprint of the new key; absent if there is nothing to see.
 */
export const activePracticeFault = z.strictObject({ host, fault: practiceFault, shows: z.string().optional() });
export type ActivePracticeFault = z.infer<typeof activePracticeFault>;

const practiceHost = z.strictObject({
  name: host,
  address: z.string(),
  port: z.int(),
  nodeAddress: z.string(),
  isSpare: z.boolean(),
});
export type PracticeHost = z.infer<typeof practiceHost>;

/** Practice hosts: simulated nodes that exist only in this process. */
export const practice = {
  /**
   * Starts practice nodes and a practice bundle, and creates a workspace whose draft has both filled in, with all secrets in its
   * vault. A new user only has to review each screen and continue. With `speed` 1 a run takes as long as on a real cluster.
   */
  'practice.start': call(
    z.strictObject({
      masters: z.int().min(1).max(7),
      workers: z.int().min(0).max(1000),
      speed: z.number().min(1).max(1000),
      purpose: draft.shape.purpose,
    }),
    clusterSummary,
  ),
  /** Every simulated host, with the spare ones. Faults are injected by these names, which need not be those of the nodes. */
  'practice.hosts': call(z.strictObject({ dir: path }), z.array(practiceHost)),
  'practice.faults': call(z.strictObject({ dir: path }), z.array(activePracticeFault)),
  'practice.inject': call(z.strictObject({ dir: path, host, fault: practiceFault }), nothing),
  /**
   * Deletes the Keepalived and scheduler manifests on `masters`, and disables the kubelet on `host`. Unlike an injected fault,
   * this cannot be cleared: it stays until a repair.
   */
  'practice.damage': call(z.strictObject({ dir: path, masters: z.array(host).max(7), host }), nothing),
  /** Cuts the power of all hosts, and boots them in another network. Returns the change, as `OLD/16=NEW/16`. */
  'practice.move': call(z.strictObject({ dir: path }), z.strictObject({ prefix: z.string() })),
  /** Reboots one host with another address in its network, and returns that address. */
  'practice.readdress': call(z.strictObject({ dir: path, host }), z.strictObject({ address: z.string() })),
  /** Clears an injected fault. */
  'practice.mend': call(z.strictObject({ dir: path, host, fault: practiceFault }), nothing),
};
