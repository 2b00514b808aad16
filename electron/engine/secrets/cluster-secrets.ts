/** Whether it is a key that the cluster itself uses; the others open its backups. */
export const isMaterial = (name: string): boolean => /^(pki|join)\./.test(name);

/** Whether a secret in the vault belongs to the cluster (a key that Barque created) and not to the operator. */
export const isClusterSecret = (name: string): boolean => /^(pki|join|backup)\./.test(name);
