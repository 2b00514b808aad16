import { join } from 'node:path';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { openConnectionContext, type ConnectionInputs, type ConnectionContext } from '../hosts/connection-context.ts';
import { truncateLine } from '../ssh/evidence.ts';
import { readSecrets } from '../secrets/secrets-file.ts';
import { copyVault } from '../secrets/copy-vault.ts';
import { readVault } from '../secrets/vault-file.ts';
import { awaitsProtection, chooseProtection, openVault, type VaultAccess } from './vault.ts';
import { type Cluster, findAdoptedWorkspace, openClusterAt, type ClusterLocation, type Workspace } from './workspaces.ts';

/** A cluster, and the means to connect to its hosts. Every use case that contacts hosts takes one. */
export interface ClusterAccess extends Cluster, ConnectionContext {}

/** A workspace, and the means to connect to its hosts: all that an adopted cluster has. */
export interface AdoptedAccess extends ConnectionContext {
  readonly workspace: Workspace;
}

/** What a use case takes that works on both kinds of cluster. */
export type AnyAccess = ClusterAccess | AdoptedAccess;

/** Starts a session for an open workspace. No host is contacted yet. */
export const startSession = async (cluster: Cluster, inputs: ConnectionInputs, signal: AbortSignal): Promise<ClusterAccess> => ({
  ...(await openConnectionContext(cluster.workspace, inputs, signal)),
  ...cluster,
});

export interface SessionOptions extends Pick<ConnectionInputs, 'local' | 'timeoutFactor' | 'onFirstContact' | 'askSecret'> {
  readonly location: ClusterLocation;
  /** Whether to create a workspace for a spec file that has none. */
  readonly create: boolean;
  /** Whether the command stores secrets, so that a new vault needs a passphrase or the operator's word that it gets none. */
  readonly storesSecrets: boolean;
  /** The path of a copy of a lost workspace's vault, to be copied into this workspace. */
  readonly vaultCopy: string | undefined;
  readonly vault: VaultAccess;
  /** A file or `fd:N` with secrets in addition to those in the vault. */
  readonly secretsFile: string | undefined;
  /** Relays one keyboard-interactive prompt of a host; undefined without a terminal. */
  readonly askLogin: ((question: LoginQuestion, signal: AbortSignal) => Promise<string>) | undefined;
}

export interface LoginQuestion {
  readonly host: string;
  /** One short line, so that a host cannot imitate a prompt of Barque. */
  readonly text: string;
  /** Whether the answer may be shown while it is typed. */
  readonly echo: boolean;
}

/**
 * Opens a workspace and its vault, and starts a session whose questions are asked one at a time.
 * @throws {ProblemError} `spec.*`, `workspace.*`, `vault.*`, `secrets.*`
 */
export async function openSession(options: SessionOptions, signal: AbortSignal): Promise<ClusterAccess> {
  let settled = options;
  const cluster = await openClusterAt(options.location, options.create, async (name) => {
    settled = await settleNewVault(name, options, signal);
  });
  return startSession(cluster, await prepareConnectionInputs(cluster.workspace, settled, signal), signal);
}

/** Opens the vault of an adopted cluster, with a terminal's prompts. @throws {ProblemError} `vault.*`, `secrets.*` */
export const openAdoptedAccess = async (
  workspace: Workspace,
  options: SessionOptions,
  signal: AbortSignal,
): Promise<AdoptedAccess> => ({
  workspace,
  ...(await openConnectionContext(workspace, await prepareConnectionInputs(workspace, options, signal), signal)),
});

/** Like `openSession`, but the cluster may be an adopted one. */
export async function openAnySession(options: SessionOptions, signal: AbortSignal): Promise<AnyAccess> {
  const { dir } = options.location;
  const adopted = dir === undefined ? undefined : await findAdoptedWorkspace(dir);
  return adopted ? openAdoptedAccess(adopted, options, signal) : openSession(options, signal);
}

/**
 * Settles how the vault of a cluster that has none is protected, and writes nothing. Settled options ask nothing again.
 * @throws {ProblemError} `vault.*`, `secrets.*`
 */
export async function settleNewVault(cluster: string, options: SessionOptions, signal: AbortSignal): Promise<SessionOptions> {
  const { vaultCopy, vault, storesSecrets } = options;
  // an encrypted copy keeps its passphrase
  if (vaultCopy !== undefined && (await readVault(vaultCopy)).kind === 'sealed') return options;
  return { ...options, vault: await chooseProtection(cluster, vault, storesSecrets, signal) };
}

/** Opens the vault and reads the given secrets. @throws {ProblemError} `vault.*`, `secrets.*` */
export async function prepareConnectionInputs(
  workspace: Workspace,
  options: SessionOptions,
  signal: AbortSignal,
): Promise<ConnectionInputs> {
  const { vaultCopy, secretsFile, askLogin, askSecret, local, timeoutFactor } = options;
  const { vault } = (await awaitsProtection(workspace)) ? await settleNewVault(workspace.cluster.name, options, signal) : options;
  if (vaultCopy !== undefined) await copyVault(vaultCopy, join(workspace.dir, 'vault.json'));
  await openVault(workspace, vault, signal);
  return {
    given: secretsFile === undefined ? new Map() : await readSecrets(secretsFile, signal),
    askSecret,
    local,
    timeoutFactor,
    onFirstContact: serialize(options.onFirstContact),
    ask: serialize(async ({ host, instruction, prompts }, abort) => {
      if (askLogin === undefined)
        throw new ProblemError(problem('secrets.missing', { name: truncateLine(prompts[0]?.text ?? '', 60) }, { host }));
      const answers: string[] = [];
      for (const { text, echo } of prompts) {
        const line = truncateLine(`${instruction} ${text}`.replace(/\s+/g, ' ').trim(), 200);
        answers.push(await askLogin({ host, text: line, echo }, abort));
      }
      return answers;
    }),
  };
}

/** Wraps a function that prompts the operator, so that its calls run one at a time. */
function serialize<A extends readonly unknown[], R>(question: (...args: A) => R | Promise<R>): (...args: A) => Promise<R> {
  let queue: Promise<unknown> = Promise.resolve();
  return (...args) => {
    const answer = queue.then(() => question(...args));
    queue = answer.catch(() => undefined);
    return answer;
  };
}
