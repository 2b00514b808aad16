import { DAY, MINUTE } from './certificate.ts';
import type { Identity } from './leaf.ts';

/** Valid for this many days, and renewed in the last 30 of them, or in the last third of a short validity. */
export const lasting = (days: number): Pick<Identity, 'lifetime' | 'margin'> => ({
  lifetime: days * DAY,
  margin: Math.min(30, days / 3) * DAY,
});
const noNames = { dns: [], ip: [] };

/** A user with a kubeconfig; RBAC rules for the user and the groups decide what they may do. */
export const namedUser = (of: { user: string; groups: readonly string[]; days: number }): Identity => ({
  commonName: of.user,
  organizations: of.groups,
  sans: noNames,
  purposes: ['client'],
  ...lasting(of.days),
});

const once = { sans: noNames, purposes: ['client'], margin: 0 } as const;

/**
 * A node while it joins, instead of a bootstrap token: kubeadm's RBAC rules let it read the cluster's configuration, and it gets a kubelet
 * certificate for its own name only. It cannot be revoked, so it is valid only for a short time and signed when the join begins.
 */
export const joining = (hostname: string): Identity => ({
  ...once,
  commonName: `system:node:${hostname}`,
  organizations: ['system:nodes'],
  lifetime: 20 * MINUTE,
});

/** Whoever joins nodes by hand within a day. Like kubeadm's tokens, it gets a kubelet certificate for any node. */
export const joiningByHand: Identity = {
  ...once,
  commonName: 'system:bootstrap:by-hand',
  organizations: ['system:bootstrappers:kubeadm:default-node-token'],
  lifetime: DAY,
};
