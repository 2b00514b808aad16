import ssh2 from 'ssh2';

/** A key pair in OpenSSH's format. */
export interface KeyPair {
  readonly private: string;
  readonly public: string;
}

/**
 * Creates a key pair, by default ECDSA P-256: hosts in FIPS mode refuse Ed25519. About one in two hundred keys that ssh2 1.17 writes
 * cannot be read, not even by ssh2 itself, so each is checked.
 */
export function newKeyPair(type: 'ecdsa' | 'ed25519' = 'ecdsa'): KeyPair {
  const pair = type === 'ecdsa' ? ssh2.utils.generateKeyPairSync(type, { bits: 256 }) : ssh2.utils.generateKeyPairSync(type);
  return ssh2.utils.parseKey(pair.private) instanceof Error ? newKeyPair(type) : pair;
}
