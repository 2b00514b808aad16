import type { Access, Bastion } from '../../../shared/spec/cluster-spec.ts';
import { type Bastions, openForward } from './bastion.ts';
import { RootShell } from './become.ts';
import { readLoginMethod } from './ssh-authentication.ts';
import type { Connection } from './ssh-connection.ts';
import { logIn, defaultSshTimeouts, type LoginDeps } from './ssh-login.ts';
import { SshShell } from './ssh-shell.ts';
import type { Secrets } from './secrets.ts';
import type { Endpoint } from './tcp.ts';
import type { Transport } from './transport.ts';

/** A host of the spec with its login settings. */
export interface Target extends Endpoint {
  readonly access: Access;
}

/** The dependencies of `connect`. All hosts of a run share `gate` (which limits login attempts), `bastions` and `hostKeys`. */
export interface ConnectDeps extends LoginDeps {
  readonly secrets: Secrets;
  readonly bastions: Bastions;
}

/** The name under which a bastion logs `user` in to the host at `address`. */
export function bastionLoginName(pattern: string, bastion: Pick<Bastion, 'user'>, user: string, address: string): string {
  const parts: Readonly<Record<string, string>> = { bastion: bastion.user, user, host: address };
  return pattern.replace(/\{(\w+)\}/g, (_, part: string) => parts[part] ?? '');
}

/**
 * Logs in to a bastion that takes the host from the login name, such as JumpServer. Each host gets its own connection to the
 * bastion; all share its host key and account.
 */
async function logInByHostName(
  bastion: Bastion,
  pattern: string,
  { name, address, access }: Target,
  deps: ConnectDeps,
  signal: AbortSignal,
): Promise<Connection> {
  const to = { name, address: bastion.address, port: bastion.port };
  const user = bastionLoginName(pattern, bastion, access.user, address);
  const method = await readLoginMethod(bastion.auth, deps.secrets, name);
  const open = () => deps.bastions.dial(bastion.via, to, deps, signal);
  const login = { host: name, use: 'bastion', user, account: bastion.user, method } as const;
  return await deps.bastions
    .oneTimeCodesFor(bastion)
    .logIn(name, deps.ask, (ask) => logIn(open, to, login, { ...deps, ask }, signal), signal);
}

/**
 * Connects to a host with SSH, directly or through its bastion, and logs in.
 * @throws {ProblemError} `ssh.*`, and the errors of `secrets`; the signal's reason if it was aborted
 */
export async function connect(target: Target, deps: ConnectDeps, signal: AbortSignal): Promise<Transport> {
  const { name, access } = target;
  const { user } = access;
  const timeouts = deps.timeouts ?? defaultSshTimeouts;
  const { bastion } = access;
  const connection =
    bastion?.login === undefined
      ? await logIn(
          () => deps.bastions.dial(bastion, target, deps, signal),
          target,
          { host: name, use: 'login', user, method: await readLoginMethod(access.auth, deps.secrets, name) },
          deps,
          signal,
        )
      : await logInByHostName(bastion, bastion.login, target, deps, signal);
  const { become } = access;
  const { secrets, gate } = deps;
  const root = new RootShell(new SshShell(connection), { user, become, secrets, gate, timeoutMs: timeouts.shell });
  return {
    host: name,
    lost: connection.lost,
    startRoot: (script, abort) => root.start(script, abort),
    dial: (to, abort) => openForward(connection, { name, ...to }, timeouts.connect, abort),
    close: () => connection.close(),
  };
}
