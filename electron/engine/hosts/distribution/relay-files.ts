import type { ChainTransfer } from '../../../../shared/bundle/distribution/chain.ts';
import { isValidHostKey } from '../../ssh/known-hosts.ts';

/** The SSH target to which a host relays blobs. */
export interface Hop {
  readonly user: string;
  readonly address: string;
  readonly port: number;
  /** Its public host keys, in known_hosts format. */
  readonly hostKeys: readonly string[];
}

/** User names that need no quoting in ssh_config(5) and on sshd's command line; hosts with other users do not relay. */
export const isPlainUser = (user: string): boolean => /^[A-Za-z0-9_][A-Za-z0-9._@-]{0,63}$/.test(user);

/**
 * The SSH configuration for connecting to the next host. The relaying host's own configuration is ignored. `directory` has the
 * key and the known hosts.
 */
export const renderSshConfig = ({ user, address, port }: Hop, directory: string): string =>
  [
    'Host next',
    ...[`HostName ${address}`, `Port ${port}`, `User ${user}`, 'HostKeyAlias next'],
    ...[`IdentityFile ${directory}/key`, 'IdentitiesOnly yes', 'PreferredAuthentications publickey', 'BatchMode yes'],
    ...[`UserKnownHostsFile ${directory}/known_hosts`, 'GlobalKnownHostsFile /dev/null', 'StrictHostKeyChecking yes'],
    ...['ControlPath none', 'ClearAllForwardings yes', 'ForwardAgent no', 'RequestTTY no', 'Compression no', 'LogLevel ERROR'],
    // only ciphers that FIPS mode allows; AES-GCM first, the fastest with hardware support
    'Ciphers aes128-gcm@openssh.com,aes256-gcm@openssh.com,aes128-ctr,aes256-ctr',
    // a host without power is noticed after nine seconds
    ...['ConnectTimeout 10', 'ServerAliveInterval 3', 'ServerAliveCountMax 3'],
  ]
    .map((line, i) => `${i === 0 ? '' : '  '}${line}\n`)
    .join('');

/** A known_hosts file with only the next host. Its keys were read as root over Barque's own SSH connection. */
export const renderKnownHosts = ({ hostKeys }: Pick<Hop, 'hostKeys'>): string =>
  hostKeys
    .flatMap((line) => {
      const [type = '', key = ''] = line.split(' ');
      return isValidHostKey({ type, key }) ? [`next ${type} ${key}\n`] : [];
    })
    .join('');

/**
 * The list of blob transfers for the node helper, one on each line. In its format, `take` stores the blob and `pass` does not;
 * `on` forwards it to the next host and `end` does not. `from` is the offset in bytes.
 */
export const renderTransferList = (items: readonly ChainTransfer[]): string =>
  items
    .map(({ digest, from, size, source, shouldStore, shouldForward }) =>
      [digest.replace('sha256:', ''), from, size, source, shouldStore ? 'take' : 'pass', shouldForward ? 'on' : 'end'].join(' '),
    )
    .map((line) => `${line}\n`)
    .join('');
