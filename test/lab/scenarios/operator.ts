import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { dump } from 'js-yaml';
import type { Arch } from '../../../shared/model/scalars.ts';
import { bundle, type labSpec, secretsFile } from '../lab.ts';
import { type Barque, type BarqueOptions, type BarqueResult, program, startBarque } from './barque.ts';
import type { Stage } from './stage.ts';

export type Spec = ReturnType<typeof labSpec>;

/** Runs barque commands as an operator would, with a spec, a bundle, secrets and a workspace. */
export interface Operator {
  readonly directory: string;
  readonly specFile: string;
  readonly workspace: string;
  /** The path of `exports/admin.conf`. */
  readonly adminConf: string;
  readonly bundle: string;
  readonly secrets: string;
  /** Flags for every command. */
  readonly flags?: readonly string[];
  readonly writeSpec: (spec: Spec) => Promise<void>;
  /** Starts `apply` or `plan` with the spec and the bundle. */
  readonly start: (command: 'apply' | 'plan', options?: BarqueOptions) => Barque;
  readonly run: (command: 'apply' | 'plan', options?: BarqueOptions) => Promise<BarqueResult>;
  /** Starts `barque ARGS -w WORKSPACE`. */
  readonly operate: (args: readonly string[], options?: BarqueOptions) => Barque;
  readonly startInWorkspace: (command: 'resume' | 'verify', options?: BarqueOptions) => Barque;
  /** The same operator with some of these changed. */
  readonly with: (other: { bundle?: string; secrets?: string; workspace?: string; flags?: readonly string[] }) => Operator;
}

/** For emulated workers: Barque measures a host's speed only where it runs kubectl. */
export const emulatedHostFlags = ['--timeout-factor', '5'] as const;

/** A new operator with a new workspace, for a spec and the lab's bundle of a version. */
export async function newOperator(stage: Stage, version: string, spec: Spec, arches?: readonly Arch[]): Promise<Operator> {
  const { lab, signal } = stage;
  const directory = await stage.directory();
  const path = await bundle(lab, version, stage.say, signal, arches);
  const operator = createOperator(stage, {
    directory,
    workspace: join(directory, 'lab.barque'),
    bundle: path,
    secrets: await secretsFile(lab),
  });
  await operator.writeSpec(spec);
  return operator;
}

type OperatorFiles = Pick<Operator, 'directory' | 'workspace' | 'bundle' | 'secrets' | 'flags'>;

/** Creates an operator for these files. Its commands are aborted with the stage. */
export function createOperator(stage: Pick<Stage, 'lab' | 'signal'>, files: OperatorFiles): Operator {
  const { lab, signal } = stage;
  const { directory, workspace, bundle: path, secrets, flags = [] } = files;
  const specFile = join(directory, 'cluster.yaml');
  const access = ['-w', workspace, '--secrets', secrets, '--yes', ...flags];
  // earlier releases do not know the flag, and leave a vault unencrypted without it
  const plain = (options?: BarqueOptions) =>
    flags.includes('--passphrase') || (options?.program ?? program) !== program ? [] : ['--no-passphrase'];
  const operator: Operator = {
    ...files,
    specFile,
    adminConf: join(workspace, 'exports', 'admin.conf'),
    writeSpec: (spec) => writeFile(specFile, dump(spec, { lineWidth: 130, noRefs: true })),
    start: (command, options) => operator.operate([command, '-f', specFile, '-b', path], options),
    run: (command, options) => operator.start(command, options).ended,
    operate: (args, options) =>
      startBarque(lab, [...args, ...access, ...(args.includes('--passphrase') ? [] : plain(options))], { signal, ...options }),
    startInWorkspace: (command, options) => operator.operate([command], options),
    with: (other) => createOperator(stage, { ...files, ...other }),
  };
  return operator;
}

/** The same operator with a passphrase. The next command creates an encrypted vault with it, or encrypts the existing one. */
export async function withPassphrase(operator: Operator): Promise<Operator> {
  const file = join(operator.directory, 'passphrase');
  await writeFile(file, 'the passphrase of the lab\n', { mode: 0o600 });
  return operator.with({ flags: [...(operator.flags ?? []), '--passphrase', file] });
}

/** The name of the newest backup in an operator's workspace. */
export const newestBackup = async ({ workspace }: Operator): Promise<string> =>
  (await readdir(join(workspace, 'backups'))).sort().at(-1) ?? '';
