import { once } from 'node:events';
import { createConnection, createServer, type Server, type Socket } from 'node:net';
import { pipeline } from 'node:stream';
import ssh2 from 'ssh2';
import type { AuthContext, Connection, ServerChannel } from 'ssh2';
import { onAbort } from '../../ssh/abort.ts';
import { fingerprint } from '../../ssh/host-keys.ts';
import { disconnectStatus } from '../helper/serve.ts';
import { runLogin } from './root-shell.ts';
import type { KeyPair } from '../../ssh/ssh-key-pair.ts';
import type { PracticeRegistry } from './registry.ts';
import type { ConnectedHost } from '../helper/helper.ts';
import type { Host } from '../program/program.ts';

/** The account that may log in to a practice (simulated) host. */
export interface Account {
  readonly user: string;
  readonly password: string;
  /** The public key, in OpenSSH's format. */
  readonly publicKey: string;
}

/** The options of a practice host's SSH server: the host, its account, and its current host key. */
export interface SshPortOptions {
  readonly host: Omit<Host, 'signal'>;
  readonly account: () => Account;
  readonly hostKey: () => KeyPair;
  /** Receives the TCP connections that are forwarded through the host. */
  readonly registry?: PracticeRegistry;
  /** The loopback port of the practice host with this address, so that this host can be its jump host. */
  readonly sshPortOf?: (address: string) => number | undefined;
  /** The preferred port, from an earlier start. If it is 0 or taken, any free port is used. */
  readonly port: number;
}

/** The SSH server of one practice host, on loopback. */
export interface SshPort {
  readonly port: number;
  /** Closes every connection without notice. */
  readonly close: () => Promise<void>;
}

/** The largest number of channels on a connection, like sshd's MaxSessions. */
const maxSessions = 10;

/** SHA256:... of a host key, as `ssh-keygen -l` prints it. */
export const formatFingerprint = (key: KeyPair): string => fingerprint(key.public.split(' ')[1] ?? '');

/** Listens on loopback. Each handshake uses the current host key. */
export async function openSshPort(options: SshPortOptions): Promise<SshPort> {
  const sockets = new Set<Socket>();
  const servers = new Map<string, ssh2.Server>();
  const getServer = (key: KeyPair): ssh2.Server => {
    const server =
      servers.get(key.private) ?? new ssh2.Server({ hostKeys: [key.private] }, (connection) => serve(connection, options));
    servers.set(key.private, server);
    return server;
  };
  const listener = createServer((socket) => {
    sockets.add(socket.setNoDelay(true));
    const { machine } = options.host;
    const unsubscribe = onAbort(machine.powerLoss, () => socket.destroy());
    socket.on('error', () => undefined);
    socket.once('close', () => {
      unsubscribe();
      sockets.delete(socket);
    });
    if (!machine.isPoweredOn) return;
    getServer(options.hostKey()).injectSocket(socket);
  });
  await listen(listener, options.port).catch(() => listen(listener, 0));
  const address = listener.address();
  if (address === null || typeof address === 'string') throw new Error('the simulated SSH server is not listening on a TCP port');
  return {
    port: address.port,
    close: async () => {
      const closed = once(listener, 'close');
      listener.close();
      sockets.forEach((socket) => socket.destroy());
      await closed;
    },
  };
}

async function listen(listener: Server, port: number): Promise<void> {
  listener.listen(port, '127.0.0.1');
  await once(listener, 'listening');
}

function serve(connection: Connection, options: SshPortOptions): void {
  const connectionClosed = new AbortController();
  const connectionState = { open: true };
  let sessions = 0;
  connection.on('error', () => undefined);
  connection.on('close', () => {
    connectionState.open = false;
    connectionClosed.abort();
  });
  connection.on('authentication', (context) => authenticate(context, options.account()));
  connection.on('tcpip', (accept, reject, { destIP: address, destPort: port }) => {
    const loopbackPort = port === 22 ? options.sshPortOf?.(address) : undefined;
    if (loopbackPort !== undefined) {
      const [channel, socket] = [accept(), createConnection(loopbackPort, '127.0.0.1').setNoDelay(true)];
      pipeline(channel, socket, channel, () => socket.destroy());
    } else if (!options.registry?.connect({ address, port }, accept)) reject();
  });
  connection.on('session', (accept, reject) => {
    if (sessions >= maxSessions) {
      reject();
      return;
    }
    sessions += 1;
    const session = accept();
    session.on('pty', (allow) => allow());
    session.on('exec', (allow, _refuse, { command }) => {
      const channel = allow();
      const channelClosed = new AbortController();
      channel.on('error', () => undefined);
      channel.stderr.on('error', () => undefined);
      channel.once('close', () => {
        sessions -= 1;
        channelClosed.abort();
      });
      void run(channel, command, options, {
        ...options.host,
        link: connectionState,
        signal: AbortSignal.any([connectionClosed.signal, channelClosed.signal]),
      }).then(
        (status) => {
          if (status !== disconnectStatus) exit(channel, status);
          else connection.end();
        },
        () => exit(channel, 1),
      );
    });
  });
}

function run(channel: ServerChannel, command: string, { account }: SshPortOptions, host: ConnectedHost): Promise<number> {
  const { user, password } = account();
  return runLogin({ command, user, password, stdin: channel, stdout: channel, stderr: channel.stderr }, host);
}

function exit(channel: ServerChannel, status: number): void {
  if (!channel.writable) return;
  channel.exit(status);
  // Also closes the channel, after the client has read all output: closing it here would lose the rest.
  channel.end();
}

function authenticate(context: AuthContext, account: Account): void {
  const accepted =
    context.username === account.user &&
    ((context.method === 'password' && context.password === account.password) ||
      (context.method === 'publickey' && isSignedBy(context, account.publicKey)));
  if (accepted) context.accept();
  else context.reject(['publickey', 'password']);
}

function isSignedBy(context: AuthContext & { method: 'publickey' }, publicKey: string): boolean {
  const [authorizedKey] = [ssh2.utils.parseKey(publicKey)].flat();
  if (authorizedKey === undefined || authorizedKey instanceof Error || !authorizedKey.getPublicSSH().equals(context.key.data))
    return false;
  // a request without a signature only asks whether the key would be accepted
  return (
    context.signature === undefined ||
    (context.blob !== undefined && authorizedKey.verify(context.blob, context.signature, context.hashAlgo))
  );
}
