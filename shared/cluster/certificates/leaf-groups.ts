/** Groups of certificates that can be renewed separately: `barque certs renew --only`. */
export const leafGroups = ['apiserver', 'etcd', 'kubelet', 'kubeconfigs', 'front-proxy', 'registry'] as const;
export type LeafGroup = (typeof leafGroups)[number];

/**
 * `in-turns`: one master at a time, so that the endpoint stays available. `together`: all masters at once, if the cluster already
 * rejects all credentials.
 */
export const renewalStrategies = ['in-turns', 'together'] as const;
