import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { userInfo } from 'node:os';
import type { Become } from '../../../shared/spec/cluster-spec.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { RootShell } from './become.ts';
import type { CredentialGate } from './credential-gate.ts';
import type { Exit, HostProcess, Shell } from './host-process.ts';
import type { Secrets } from './secrets.ts';
import { defaultSshTimeouts, type SshTimeouts } from './ssh-login.ts';
import { connectTcp } from './tcp.ts';
import type { Transport } from './transport.ts';

/** The user who runs Barque. */
export interface LocalUser {
  readonly name: string;
  readonly root: boolean;
}

const currentUser = (): LocalUser => {
  const { username, uid } = userInfo();
  return { name: username, root: uid === 0 };
};

/**
 * Opens a transport to the machine that Barque itself runs on, without SSH. For networks whose bastion does not allow forwarding.
 * @throws {ProblemError} `root.local`
 */
export function openLocal(
  host: string,
  become: Become,
  deps: { readonly secrets: Secrets; readonly gate: CredentialGate; readonly timeouts?: SshTimeouts },
  user: LocalUser = currentUser(),
): Transport {
  const shell = new LocalShell(host);
  const root = new RootShell(shell, {
    user: user.name,
    become: localBecome(host, become, user),
    secrets: deps.secrets,
    gate: deps.gate,
    timeoutMs: (deps.timeouts ?? defaultSshTimeouts).shell,
  });
  return {
    host,
    startRoot: (script, signal) => root.start(script, signal),
    dial: (to, signal) => connectTcp({ name: host, ...to }, (deps.timeouts ?? defaultSshTimeouts).connect, signal),
    close: () => shell.close(),
    // There is no connection that could be lost.
    lost: new Promise(() => {}),
  };
}

/**
 * Chooses how to become root locally. A process that is root already needs nothing; su is not supported, because a local shell
 * has no terminal.
 */
function localBecome(host: string, become: Become, user: LocalUser): Become {
  if (user.root) return { kind: 'none' };
  if (become.kind === 'sudo') return become;
  throw new ProblemError(problem('root.local', { user: user.name }, { host }));
}

class LocalShell implements Shell {
  readonly #running = new Set<HostProcess>();

  constructor(readonly host: string) {}

  start(command: string, terminal: boolean, signal: AbortSignal): Promise<HostProcess> {
    signal.throwIfAborted();
    if (terminal) {
      return Promise.reject(new ProblemError(problem('ssh.request-refused', { request: 'terminal' }, { host: this.host })));
    }
    const process = childProcess(spawn('/bin/sh', ['-c', command], { stdio: 'pipe' }));
    this.#running.add(process);
    void process.closed.then(() => this.#running.delete(process));
    return Promise.resolve(process);
  }

  async close(): Promise<void> {
    const running = [...this.#running];
    for (const process of running) process.hangUp();
    await Promise.all(running.map((process) => process.closed));
  }
}

function childProcess(child: ChildProcessWithoutNullStreams): HostProcess {
  const waitFor = (event: 'exit' | 'close') =>
    new Promise<Exit>((resolve) => {
      child.once(event, (code: number | null, signal: string | null) => resolve({ code, signal }));
      // If the shell cannot be spawned, there is no exit event.
      child.once('error', () => resolve({ code: 127, signal: null }));
    });
  return {
    stdin: child.stdin,
    stdout: child.stdout,
    stderr: child.stderr,
    exited: waitFor('exit'),
    closed: waitFor('close'),
    lostBecause: () => undefined,
    hangUp: () => {
      // The user cannot kill root's process, but it notices that its input and output are closed.
      child.stdin.destroy();
      child.stdout.destroy();
      child.stderr.destroy();
      child.kill();
    },
  };
}
