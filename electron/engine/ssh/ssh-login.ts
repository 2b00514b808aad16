import type { Socket } from 'node:net';
import ssh2 from 'ssh2';
import type { ClientChannel, ServerHostKeyAlgorithm } from 'ssh2';
import { problem, ProblemError, type Problem } from '../../../shared/problems/problem.ts';
import { onAbort } from './abort.ts';
import { Authentication, type Ask, type Login, type PromptRequest } from './ssh-authentication.ts';
import { Connection } from './ssh-connection.ts';
import type { CredentialGate } from './credential-gate.ts';
import { extractEvidence } from './evidence.ts';
import { fingerprint, type HostKeys } from './host-keys.ts';
import { unreachable, type Endpoint } from './tcp.ts';

/** Time limits in milliseconds. User prompts have none. */
export interface SshTimeouts {
  /** For connecting and the SSH handshake. */
  readonly connect: number;
  /** For the response to an authentication request: the host may query a slow directory service. */
  readonly authenticate: number;
  /** The keepalive interval; a connection is lost after three without an answer. */
  readonly keepAlive: number;
  /** For starting a root shell. */
  readonly shell: number;
}
export const defaultSshTimeouts: SshTimeouts = { connect: 15_000, authenticate: 60_000, keepAlive: 10_000, shell: 60_000 };

export interface LoginDeps {
  readonly hostKeys: HostKeys;
  /** Makes other hosts wait for the first attempt with a credential, so that a wrong password cannot lock the account. */
  readonly gate: CredentialGate;
  /** Answers keyboard-interactive prompts. */
  readonly ask: Ask;
  /** Asks whether a new host can be trusted, with its key's fingerprint, `SHA256:...`. */
  readonly onFirstContact: (host: string, fingerprint: string, address: string) => boolean | Promise<boolean>;
  readonly timeouts?: SshTimeouts;
}

/**
 * The host disconnected while the login was waiting for another host's attempt with the same credential, or for the host key
 * prompt.
 */
class ClosedWhileWaiting extends Error {
  override readonly name = 'ClosedWhileWaiting';
}

/**
 * Opens a socket, makes the SSH handshake, checks the host's key and logs in.
 * @throws {ProblemError} `ssh.*`; the signal's reason if it was aborted. The socket is destroyed then.
 */
export async function logIn(
  open: () => Promise<Socket | ClientChannel>,
  to: Endpoint,
  login: Login,
  deps: LoginDeps,
  signal: AbortSignal,
): Promise<Connection> {
  const attempt = async (): Promise<Connection> => {
    const socket = await open();
    return new Promise((resolve, reject) => new LoginAttempt(socket, to, login, deps, signal, resolve, reject).start());
  };
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      // The wait is over by now, so the retry will not block on it again.
      if (!(error instanceof ClosedWhileWaiting)) throw error;
    }
  }
}

/** How many of a host's first bytes are recorded. */
const GREETING_BYTES = 256;

class LoginAttempt {
  readonly #client = new ssh2.Client();
  readonly #authentication: Authentication;
  readonly #timeouts: SshTimeouts;
  readonly #stopListening: () => void;
  #timer: NodeJS.Timeout | undefined;
  #settled = false;
  #handshakeDone = false;
  #disconnected = false;
  #verifyingHostKey = false;
  /** The first bytes that the host sent. */
  #greeting = '';
  /** Whether the host announced that only root may log in for now. */
  #onlyRootAllowed = false;
  #acceptedKey: Buffer | undefined;

  constructor(
    readonly socket: Socket | ClientChannel,
    readonly to: Endpoint,
    readonly login: Login,
    readonly deps: LoginDeps,
    signal: AbortSignal,
    readonly resolve: (connection: Connection) => void,
    readonly reject: (error: Error) => void,
  ) {
    this.#authentication = new Authentication(login, deps, signal);
    this.#timeouts = deps.timeouts ?? defaultSshTimeouts;
    this.#stopListening = onAbort(signal, (reason) => this.#fail(reason));
  }

  start(): void {
    this.#client
      .on('ready', () => this.#succeed())
      .on('handshake', () => {
        this.#handshakeDone = true;
        this.#startTimeout('authenticate');
      })
      .on('banner', (text) => {
        // While booting or shutting down, a host accepts the credential, sends this banner and disconnects: pam_nologin(8)
        this.#onlyRootAllowed ||= text.includes('pam_nologin');
      })
      .on('change password', () => {
        this.#fail(new ProblemError(problem('ssh.password-expired', { user: this.login.user }, { host: this.login.host })));
      })
      .on('error', (error) => this.#onError(error))
      .on('close', () => this.#onClose())
      .on('end', () => this.#onClose());
    this.#startTimeout('connect');
    const pinned = this.deps.hostKeys.types(this.#hostId).flatMap(signatureAlgorithms);
    try {
      this.#client.connect({
        sock: this.socket,
        username: this.login.user,
        readyTimeout: 0,
        keepaliveInterval: this.#timeouts.keepAlive,
        // Connection has its own checks: the answer to an SSH ping would wait behind a large transfer.
        keepaliveCountMax: Number.MAX_SAFE_INTEGER,
        algorithms: {
          // The stored type of key is requested first: another type would look like a changed key.
          serverHostKey: { append: [], remove: [...pinned, 'ssh-rsa'], prepend: pinned },
          hmac: { append: [], remove: ['hmac-sha1', 'hmac-sha1-etm@openssh.com'], prepend: [] },
        },
        hostVerifier: (key: Buffer, verify: (permitted: boolean) => void) => this.#verify(key, verify),
        authHandler: (offered, partialSuccess, next) => {
          this.#nextMethod(offered, partialSuccess).then(next, (error: unknown) => this.#fail(error));
        },
      });
    } catch (error) {
      this.#fail(error);
    }
    this.socket.on('data', (chunk: Buffer) => {
      if (this.#greeting.length < GREETING_BYTES) this.#greeting += chunk.toString('latin1', 0, GREETING_BYTES);
    });
  }

  get #hostId(): string {
    return `[${this.to.address}]:${this.to.port}`;
  }

  async #nextMethod(offered: readonly string[] | null, partialSuccess: boolean | null) {
    this.#clearTimeout();
    const method = await this.#authentication.next(offered ?? [], partialSuccess ?? false, (request) => this.#onPrompt(request));
    if (this.#disconnected) throw new ClosedWhileWaiting();
    this.#startTimeout('authenticate');
    return method;
  }

  #onPrompt(request: PromptRequest): void {
    this.#clearTimeout();
    this.#authentication.answer(request).then(
      (answers) => {
        this.#startTimeout('authenticate');
        request.finish(answers);
      },
      (error: unknown) => this.#fail(error),
    );
  }

  #verify(key: Buffer, verify: (permitted: boolean) => void): void {
    // SSH renews session keys from time to time; the host's key has to stay the same.
    if (this.#acceptedKey !== undefined) {
      verify(this.#acceptedKey.equals(key));
      return;
    }
    this.#clearTimeout();
    this.#verifyingHostKey = true;
    this.#checkHostKeyLocked(key).then(
      () => {
        this.#verifyingHostKey = false;
        if (this.#disconnected) {
          this.#fail(new ClosedWhileWaiting());
          return;
        }
        this.#acceptedKey = key;
        this.#startTimeout('connect');
        verify(true);
      },
      (error: unknown) => this.#fail(error),
    );
  }

  #checkHostKeyLocked(key: Buffer): Promise<void> {
    return this.deps.hostKeys.withHostLock(this.#hostId, () => this.#checkHostKey(key));
  }

  async #checkHostKey(key: Buffer): Promise<void> {
    const type = key.toString('latin1', 4, 4 + key.readUInt32BE(0));
    const base64 = key.toString('base64');
    const { hostKeys, onFirstContact } = this.deps;
    const { address, port } = this.to;
    const found = fingerprint(base64);
    const context = { host: this.login.host };
    const verdict = hostKeys.check(this.#hostId, type, base64);
    if (typeof verdict === 'object') {
      const params = { address, port, algorithm: type, pinned: verdict.changed, found };
      throw new ProblemError(problem('ssh.host-key-changed', params, context));
    }
    if (verdict === 'known') return;
    if (!(await onFirstContact(this.login.host, found, address))) {
      throw new ProblemError(problem('ssh.host-key-refused', { address, port, fingerprint: found }, context));
    }
    await hostKeys.pin(this.#hostId, type, base64);
  }

  /** Whether the login is blocked on the credential gate or the host key prompt. sshd allows only a minute or two for a login. */
  get #isWaiting(): boolean {
    return this.#authentication.waiting || this.#verifyingHostKey;
  }

  /** A rate-limiting sshd sends one of these lines instead of its version: PerSourcePenalties, MaxStartups in sshd_config(5). */
  get #isRateLimited(): boolean {
    return /^(Not allowed at this time|Exceeded MaxStartups)\r?\n$/.test(this.#greeting);
  }

  #onError(error: Error & { level?: string }): void {
    if (this.#isWaiting) this.#disconnected = true;
    else if (this.#isRateLimited) this.#onClose();
    else this.#fail(this.#classifyError(error), extractEvidence(error.message));
  }

  #classifyError(error: Error & { level?: string }): ProblemError {
    const { level, message } = error;
    const { host } = this.login;
    if (level === 'agent') return new ProblemError(problem('ssh.agent-unusable', { fault: 'unreachable' }, { host }));
    // The evidence contains the server's message, such as "Too many authentication failures".
    if (this.#authentication.sent) return this.#interruptedAuthError();
    if (/no matching/i.test(message)) return unreachable(this.to, 'no-common-algorithm');
    if (/identification string|greeting|header|expected newline/i.test(message)) return unreachable(this.to, 'not-ssh');
    if (/connection lost before handshake/i.test(message))
      return unreachable(this.to, this.#greeting === '' || /^SSH-/m.test(this.#greeting) ? 'closed' : 'not-ssh');
    return unreachable(this.to, error);
  }

  #onClose(): void {
    this.#disconnected = true;
    if (this.#isWaiting) return;
    // `turned-away`: sshd's rate limit rejected the connection
    if (this.#isRateLimited) this.#fail(unreachable(this.to, 'turned-away', extractEvidence(this.#greeting, 1)));
    else this.#fail(this.#authentication.sent ? this.#interruptedAuthError() : unreachable(this.to, 'closed'));
  }

  /** The error for a connection that was closed or timed out after the credential was sent. */
  #interruptedAuthError(): ProblemError {
    // `only-root`: the host is booting or shutting down, and rejects other users (pam_nologin)
    return this.#onlyRootAllowed ? unreachable(this.to, 'only-root') : this.#authentication.interruptedError();
  }

  #startTimeout(phase: 'connect' | 'authenticate'): void {
    this.#clearTimeout();
    if (this.#settled) return;
    this.#timer = setTimeout(() => {
      // `silent`: the TCP connection is open, but the SSH handshake got no response
      if (this.#authentication.sent) this.#fail(this.#interruptedAuthError());
      else this.#fail(unreachable(this.to, this.#handshakeDone ? 'timeout' : 'silent'));
    }, this.#timeouts[phase]);
  }

  #clearTimeout(): void {
    clearTimeout(this.#timer);
  }

  #succeed(): void {
    if (!this.#finish()) return;
    this.#authentication.settle('accepted');
    this.resolve(new Connection(this.#client, this.socket, this.to, this.#timeouts.keepAlive));
  }

  #fail(cause: unknown, evidence?: readonly string[]): void {
    if (!this.#finish()) return;
    this.socket.destroy();
    const error = cause instanceof Error ? cause : new Error(String(cause));
    const first = error instanceof ProblemError ? error.problems[0] : undefined;
    this.#authentication.settle(gateOutcome(first));
    this.reject(first !== undefined && evidence !== undefined ? new ProblemError({ ...first, evidence }) : error);
  }

  /** Marks the attempt as ended. Returns false if it had already ended, so that late events have no effect. */
  #finish(): boolean {
    if (this.#settled) return false;
    this.#settled = true;
    this.#clearTimeout();
    this.#stopListening();
    return true;
  }
}

function gateOutcome(failure: Problem | undefined) {
  // No answer to a sent credential counts as a refusal: the next host might lock the account.
  if (failure?.code === 'ssh.login-refused' || failure?.code === 'ssh.login-cut-off') return 'refused';
  return failure?.code === 'ssh.password-expired' ? 'accepted' : 'inconclusive';
}

/**
 * The signature algorithms for each type of key in known_hosts. `ssh-rsa`, which signs with SHA-1, is never offered: every
 * OpenSSH since 7.2 signs with SHA-2 for the same key, and older ones have keys of other types.
 */
function signatureAlgorithms(type: string): ServerHostKeyAlgorithm[] {
  switch (type) {
    case 'ssh-rsa':
      return ['rsa-sha2-512', 'rsa-sha2-256'];
    case 'ssh-ed25519':
    case 'ecdsa-sha2-nistp256':
    case 'ecdsa-sha2-nistp384':
    case 'ecdsa-sha2-nistp521':
      return [type];
    default:
      return [];
  }
}
