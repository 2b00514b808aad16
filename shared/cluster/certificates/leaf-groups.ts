/** Groups of certificates that can be renewed separately: `barque certs renew --only`. */
export const leafGroups = ['apiserver', 'etcd', 'kubelet', 'kubeconfigs', 'front-proxy', 'registry'] as const;
export type LeafGroup = (typeof leafGroups)[number];

/**
 * One master after the other, so that the endpoint stays available; or all masters at once, if the cluster accepts no credentials
 * anyway.
 */
export const renewalStrategies = ['in-turns', 'together'] as const;
