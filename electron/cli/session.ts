import { maxTimeoutFactor, timeoutFactor } from '../../shared/model/timeout-factor.ts';
import type { ClusterSpec } from '../../shared/spec/cluster-spec.ts';
import * as sessions from '../engine/use-cases/session.ts';
import {
  type ClusterLocation,
  findAdoptedWorkspace,
  loadSpecAt,
  type Workspace,
  openWorkspaceAt,
} from '../engine/use-cases/workspaces.ts';
import { type Arguments, missingArgumentError, invalidValueError } from './arguments.ts';
import type { Console } from './console.ts';
import { vaultAccess } from './vault.ts';

export type Session = sessions.ClusterAccess;
export type AnySession = Session | sessions.AdoptedAccess;

const messages = {
  en: {
    firstContact: (host: string, fingerprint: string) => `First connection to ${host}; its host key is ${fingerprint}. Trust it?`,
    pinned: (host: string, fingerprint: string) => `${host}: host key ${fingerprint} trusted on first connection`,
    secret: (name: string) => `secret "${name}"`,
    loginPrompt: (host: string, prompt: string) => `${host} asks: ${prompt}`,
  },
  zh: {
    firstContact: (host: string, fingerprint: string) => `首次连接 ${host}，主机密钥为 ${fingerprint}。信任吗？`,
    pinned: (host: string, fingerprint: string) => `${host}：首次连接，已记录主机密钥 ${fingerprint}`,
    secret: (name: string) => `密码或密钥“${name}”`,
    loginPrompt: (host: string, prompt: string) => `${host} 询问：${prompt}`,
  },
};

/** Opens a session from a command's options, prompting on the terminal. `create` allows creating the workspace. */
export async function openSession(args: Arguments, console: Console, create: boolean, signal: AbortSignal): Promise<Session> {
  return sessions.openSession(buildSessionOptions(args, console, create, signal), signal);
}

/** Opens a session for a command that also works on an adopted cluster, which has no spec. */
export const openAnySession = async (args: Arguments, console: Console, signal: AbortSignal): Promise<AnySession> =>
  sessions.openAnySession(buildSessionOptions(args, console, false, signal), signal);

export const clusterNameOf = (session: AnySession): string => ('spec' in session ? session.spec : session.workspace.cluster).name;

/** Opens a session for a command that stores the cluster's keys. It may create the workspace and its vault. */
export const openStoringSession = async (args: Arguments, console: Console, signal: AbortSignal): Promise<Session> =>
  sessions.openSession({ ...buildSessionOptions(args, console, true, signal), storesSecrets: true }, signal);

export function buildSessionOptions(
  args: Arguments,
  console: Console,
  create: boolean,
  signal: AbortSignal,
): sessions.SessionOptions {
  const msg = messages[console.language];
  const askLogin = ({ host, text, echo }: sessions.LoginQuestion, abort: AbortSignal) =>
    (echo ? console.line : console.secret)(`${msg.loginPrompt(host, text)} `, abort);
  return {
    timeoutFactor: parseTimeoutFactor(args['timeout-factor']),
    location: parseLocation(args),
    create,
    storesSecrets: false,
    vaultCopy: args.vault,
    vault: vaultAccess(args, console, signal),
    secretsFile: args.secrets,
    // the node that Barque runs on; taken only from the command line, or a spec's author could run commands here as root
    local: args.local,
    onFirstContact: (host, fingerprint) => confirmHostKey(args, console, signal, host, fingerprint),
    askSecret: console.interactive ? (name, abort) => console.secret(msg.secret(name), abort) : undefined,
    askLogin: console.interactive ? askLogin : undefined,
  };
}

/** The workspace that `-w` or `-f` names. `create` allows creating it. */
export const loadWorkspaceFromArgs = async (args: Arguments, create = false): Promise<Workspace> =>
  openWorkspaceAt(parseLocation(args), create);

/**
 * Like `loadWorkspaceFromArgs`, but also accepts the workspace of an adopted cluster (deployed by another tool). For commands
 * that need only the vault or the host keys.
 */
export const loadAnyWorkspaceFromArgs = async (args: Arguments, create = false): Promise<Workspace> =>
  (args.workspace === undefined ? undefined : await findAdoptedWorkspace(args.workspace)) ?? loadWorkspaceFromArgs(args, create);

/** The spec that `-f` or `-w` names. */
export const loadSpecFromArgs = async (args: Arguments): Promise<ClusterSpec> => loadSpecAt(parseLocation(args));

function parseLocation({ file, workspace: dir }: Arguments): ClusterLocation {
  if (file !== undefined) return { file, dir };
  if (dir === undefined) throw missingArgumentError('-f SPEC or -w DIR', '-f 配置 或 -w 目录');
  return { dir };
}

function parseTimeoutFactor(text = '1'): number {
  const { data } = timeoutFactor.safeParse(Number(text));
  if (data !== undefined) return data;
  const expected = { en: `a whole number from 1 to ${maxTimeoutFactor}`, zh: `1 到 ${maxTimeoutFactor} 的整数` };
  throw invalidValueError(`--timeout-factor ${text}`, expected);
}

async function confirmHostKey(
  args: Arguments,
  console: Console,
  signal: AbortSignal,
  host: string,
  fingerprint: string,
): Promise<boolean> {
  const msg = messages[console.language];
  if (args.yes) {
    console.note(msg.pinned(host, fingerprint));
    return true;
  }
  return console.interactive && (await console.confirm(msg.firstContact(host, fingerprint), signal));
}
