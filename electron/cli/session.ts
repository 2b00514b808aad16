import { maxTimeoutFactor, timeoutFactor } from '../../shared/model/timeout-factor.ts';
import type { ClusterSpec } from '../../shared/spec/cluster-spec.ts';
import * as sessions from '../engine/use-cases/session.ts';
import { type ClusterLocation, specAt, type Workspace, workspaceAt } from '../engine/use-cases/workspaces.ts';
import { type Arguments, missing, wrongValue } from './arguments.ts';
import type { Console } from './console.ts';
import { vaultAccess } from './vault.ts';

export type Session = sessions.Session;

const questions = {
  en: {
    contact: (host: string, print: string) => `${host} is new; its host key is ${print}. Trust it?`,
    pinned: (host: string, print: string) => `${host}: host key ${print} pinned at first contact`,
    secret: (name: string) => `secret "${name}"`,
    asks: (host: string, said: string) => `${host} asks: ${said}`,
  },
  zh: {
    contact: (host: string, print: string) => `首次连接 ${host}，主机密钥为 ${print}。信任吗？`,
    pinned: (host: string, print: string) => `${host}：首次连接，已记录主机密钥 ${print}`,
    secret: (name: string) => `密码或密钥“${name}”`,
    asks: (host: string, said: string) => `${host} 询问：${said}`,
  },
};

/** Opens a session from the options of a command, with the terminal for its questions. `create` allows a new workspace. */
export async function openSession(given: Arguments, console: Console, create: boolean, signal: AbortSignal): Promise<Session> {
  return sessions.openSession(sessionOptions(given, console, create, signal), signal);
}

export function sessionOptions(
  given: Arguments,
  console: Console,
  create: boolean,
  signal: AbortSignal,
): sessions.SessionOptions {
  const say = questions[console.language];
  const askLogin = ({ host, text, echo }: sessions.LoginQuestion, abort: AbortSignal) =>
    (echo ? console.line : console.secret)(`${say.asks(host, text)} `, abort);
  return {
    timeoutFactor: timeoutFactorOf(given['timeout-factor']),
    location: locationOf(given),
    create,
    vaultCopy: given.vault,
    vault: vaultAccess(given, console, signal),
    secretsFile: given.secrets,
    // never from a file: whoever wrote the workspace could have commands run as root on this machine
    local: given.local,
    onFirstContact: (host, print) => trust(given, console, signal, host, print),
    askSecret: console.interactive ? (name, abort) => console.secret(say.secret(name), abort) : undefined,
    askLogin: console.interactive ? askLogin : undefined,
  };
}

/** The workspace that `-w` or `-f` names. `create` allows a new one. */
export const givenWorkspace = async (given: Arguments, create = false): Promise<Workspace> =>
  workspaceAt(locationOf(given), create);

/** The spec that `-f` or `-w` names. */
export const givenSpec = async (given: Arguments): Promise<ClusterSpec> => specAt(locationOf(given));

function locationOf({ file, workspace: dir }: Arguments): ClusterLocation {
  if (file !== undefined) return { file, dir };
  if (dir === undefined) throw missing('-f SPEC or -w DIR', '-f 配置 或 -w 目录');
  return { dir };
}

function timeoutFactorOf(text = '1'): number {
  const { data } = timeoutFactor.safeParse(Number(text));
  if (data !== undefined) return data;
  const expected = { en: `a whole number from 1 to ${maxTimeoutFactor}`, zh: `1 到 ${maxTimeoutFactor} 的整数` };
  throw wrongValue(`--timeout-factor ${text}`, expected);
}

async function trust(given: Arguments, console: Console, signal: AbortSignal, host: string, print: string): Promise<boolean> {
  const words = questions[console.language];
  if (given.yes) {
    console.note(words.pinned(host, print));
    return true;
  }
  return console.interactive && (await console.confirm(words.contact(host, print), signal));
}
