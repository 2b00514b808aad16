import { join } from 'node:path';
import { decodeFile } from '../../shared/import/decode-file.ts';
import { limits } from '../../shared/model/limits.ts';
import { maxTimeoutFactor, timeoutFactor } from '../../shared/model/timeout-factor.ts';
import type { ClusterSpec } from '../../shared/schema/cluster-spec.ts';
import { problem, ProblemError } from '../../shared/problems/problem.ts';
import { type SpecOrigin, specYaml } from '../../shared/spec/parse.ts';
import { cutLine } from '../engine/transport/evidence.ts';
import { readWithin } from '../engine/files/read-within.ts';
import { openReach, type Reaching } from '../engine/hosts/reach.ts';
import type { DeployOrder } from '../engine/journal/order-schema.ts';
import { latestDeployOrder } from '../engine/journal/run-order.ts';
import { admitSpec, specIn } from '../engine/workspace/spec-text.ts';
import { takeCopy } from '../engine/vault/take-copy.ts';
import { readSecrets } from '../engine/vault/secrets-file.ts';
import { createWorkspace, defaultWorkspace, openWorkspace, type Workspace } from '../engine/workspace/workspace.ts';
import { type Arguments, missing, wrongValue } from './arguments.ts';
import type { Console } from './console.ts';
import { openVault } from './vault.ts';

/** What commands need to connect to hosts. */
export interface Session extends Reaching {
  readonly workspace: Workspace;
  readonly spec: ClusterSpec;
  /** The spec as text. */
  readonly yaml: string;
  /** The order of the latest deployment. Its acceptances are valid only for its bundle. */
  readonly deployed: DeployOrder | undefined;
}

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

/** Reads a spec file. @throws {ProblemError} `spec.*` */
export async function readSpec(file: string, origin: SpecOrigin = 'new'): Promise<{ spec: ClusterSpec; yaml: string }> {
  const content = await readWithin(file, limits.fileBytes).catch((error: unknown) => {
    const reason = error instanceof Error && 'code' in error ? String(error.code) : String(error);
    throw new ProblemError(problem('spec.unreadable', { path: file, reason }));
  });
  if ('size' in content)
    throw new ProblemError(problem('spec.too-large', { bytes: content.size, limit: limits.fileBytes, what: 'file' }));
  // PowerShell writes UTF-16 where output is redirected into a file
  const decoded = decodeFile(content);
  const yaml = 'text' in decoded ? decoded.text : content.toString('utf8');
  return { spec: specIn(yaml, origin), yaml: specYaml(yaml) };
}

/** Opens the workspace, or creates it if `create` is set, and prepares connecting to its hosts. */
export async function openSession(given: Arguments, console: Console, create: boolean, signal: AbortSignal): Promise<Session> {
  const factor = timeoutFactorOf(given['timeout-factor']);
  const { workspace, spec, yaml } = await openSpecAndWorkspace(given, create);
  if (given.vault !== undefined) await takeCopy(given.vault, join(workspace.dir, 'vault.json'));
  await openVault(workspace, given, console, signal);
  const deployed = await latestDeployOrder(workspace);
  const reaching = await openReach(
    workspace,
    {
      given: given.secrets === undefined ? new Map() : await readSecrets(given.secrets, signal),
      askSecret: console.interactive
        ? (name, abort) => console.secret(questions[console.language].secret(name), abort)
        : undefined,
      // never from a file: whoever wrote the workspace could have commands run as root on this machine
      local: given.local,
      timeoutFactor: factor,
      onFirstContact: oneAtATime((host: string, print: string) => trust(given, console, signal, host, print)),
      ask: oneAtATime(async ({ host, instruction, prompts }, abort) => {
        if (!console.interactive)
          throw new ProblemError(problem('secrets.missing', { name: cutLine(prompts[0]?.text ?? '', 60) }, { host }));
        const answers: string[] = [];
        for (const { text, echo } of prompts) {
          // on one line behind the host's name, so that it cannot look like a question of this program
          const said = cutLine(`${instruction} ${text}`.replace(/\s+/g, ' ').trim(), 200);
          const question = `${questions[console.language].asks(host, said)} `;
          answers.push(await (echo ? console.line(question, abort) : console.secret(question, abort)));
        }
        return answers;
      }),
    },
    signal,
  );
  return { ...reaching, workspace, spec, yaml, deployed };
}

function timeoutFactorOf(text = '1'): number {
  const { data } = timeoutFactor.safeParse(Number(text));
  if (data !== undefined) return data;
  const expected = { en: `a whole number from 1 to ${maxTimeoutFactor}`, zh: `1 到 ${maxTimeoutFactor} 的整数` };
  throw wrongValue(`--timeout-factor ${text}`, expected);
}

/**
 * The given workspace, or the one that belongs to the given spec, which is created if `create` is set. The spec in it may be missing or invalid.
 */
export async function givenWorkspace(given: Arguments, create = false): Promise<Workspace> {
  if (create && given.file !== undefined) return (await openSpecAndWorkspace(given, true)).workspace;
  if (given.workspace !== undefined) return await openWorkspace(given.workspace);
  if (given.file === undefined) throw missing('-f SPEC or -w DIR', '-f 配置 或 -w 目录');
  return await openWorkspace(defaultWorkspace(given.file, (await readSpec(given.file, 'stored')).spec.name));
}

/** The given spec, or that of the given workspace. @throws {ProblemError} `spec.*`, `workspace.*` */
export async function givenSpec(given: Arguments): Promise<ClusterSpec> {
  return given.file === undefined ? specIn(await (await givenWorkspace(given)).readSpec()) : (await readSpec(given.file)).spec;
}

async function openSpecAndWorkspace(given: Arguments, create: boolean): Promise<Pick<Session, 'workspace' | 'spec' | 'yaml'>> {
  if (given.file === undefined) {
    if (given.workspace === undefined) throw missing('-f SPEC or -w DIR', '-f 配置 或 -w 目录');
    const workspace = await openWorkspace(given.workspace);
    const yaml = await workspace.readSpec();
    return { workspace, spec: specIn(yaml), yaml };
  }
  // it may be the file that an earlier release has applied
  const { spec, yaml } = await readSpec(given.file, 'stored');
  const dir = given.workspace ?? defaultWorkspace(given.file, spec.name);
  try {
    const workspace = await openWorkspace(dir);
    return { workspace, spec: await admitSpec(spec, workspace), yaml };
  } catch (error) {
    const missing = error instanceof ProblemError && error.problems[0].code === 'workspace.missing';
    if (!missing || !create) throw error;
    await admitSpec(spec);
    return { workspace: await createWorkspace(dir, spec.name, { spec: yaml }), spec, yaml };
  }
}

async function trust(given: Arguments, console: Console, signal: AbortSignal, host: string, print: string): Promise<boolean> {
  const words = questions[console.language];
  if (given.yes) {
    console.note(words.pinned(host, print));
    return true;
  }
  return console.interactive && (await console.confirm(words.contact(host, print), signal));
}

/** Asks one question at a time, whichever host needs the answer. */
function oneAtATime<A extends readonly unknown[], R>(question: (...args: A) => Promise<R>): (...args: A) => Promise<R> {
  let last: Promise<unknown> = Promise.resolve();
  return (...args) => {
    const answer = last.then(() => question(...args));
    last = answer.catch(() => undefined);
    return answer;
  };
}
