import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { z } from 'zod';
import { buildDesktop, buildPrograms } from '../../build/programs.ts';
import { type CommandDefinition, type NamedOption, optionsOf } from '../../electron/cli/command-line/definition.ts';
import { definitions } from '../../electron/cli/command-line/definitions.ts';
import { exit } from '../../electron/cli/exit.ts';
import { jsonLines } from '../../electron/cli/json-lines.ts';
import manifest from '../../package.json' with { type: 'json' };
import { contract } from '../../shared/contract/engine-api.ts';
import { draft } from '../../shared/spec/draft/draft.ts';
import type { ProblemParams } from '../../shared/problems/define.ts';
import { problem } from '../../shared/problems/problem-schema.ts';
import { problemSamples } from '../../shared/problems/samples.ts';
import { runEvent } from '../../shared/operations/run/event-schema.ts';
import { clusterSpec } from '../../shared/spec/cluster-spec.ts';
import { fieldsOf } from './fields.ts';
import type { Interface } from './interface.ts';

const each = <T, R>(all: Readonly<Record<string, T>>, made: (one: T) => R): Record<string, R> =>
  Object.fromEntries(Object.entries(all).map(([name, one]) => [name, made(one)]));

const apart: readonly z.ZodType[] = [problem, runEvent, clusterSpec, draft];
const fields = (schema: z.ZodType): string =>
  fieldsOf(
    schema,
    apart.filter((one) => one !== schema),
  ).join(' ');

/** The interface of this tree, except for its entry files. */
export const presentInterface = (): Omit<Interface, 'entryFiles'> => ({
  bin: manifest.bin,
  exitCodes: exit,
  commands: Object.fromEntries(definitions.map((one) => [shortestCall(one), optionsOf(one).flatMap(flagsOf).join(' ')])),
  ignoredFlags: {},
  json: each({ ...jsonLines, 'an event of a run': runEvent, 'a problem': problem }, fields),
  spec: { 'cluster.yaml': fields(clusterSpec) },
  requests: each(contract, ({ input }) => fields(input)),
  answers: each(contract, ({ output }) => fields(output)),
  problems: each<readonly ProblemParams[], ProblemParams>(problemSamples, ([first = {}]) => first),
});

function shortestCall(definition: CommandDefinition): string {
  const { words, operand, operandOptional, oneOf = [], required = [] } = definition;
  const flags = [...oneOf.slice(-1), ...required].map((name) => `--${name}=x`);
  return [words, ...(operand && !operandOptional ? ['x'] : []), ...flags].join(' ');
}

function flagsOf({ name, short, value, strict, completes }: NamedOption): string[] {
  const example = (strict && typeof completes === 'object' ? completes[0] : undefined) ?? 'x';
  const long = value === undefined ? `--${name}` : `--${name}=${example}`;
  return short === undefined ? [long] : [long, value === undefined ? `-${short}` : `-${short} ${example}`];
}

/** Builds the programs, and gives their folder to `use` together with the files in it that can be started. */
export async function withBuilt<T>(use: (entryFiles: string[], folder: string) => Promise<T>): Promise<T> {
  const folder = await mkdtemp(join(tmpdir(), 'barque-entries-'));
  try {
    await Promise.all([buildPrograms(join(folder, 'dist')), buildDesktop(join(folder, 'dist', 'desktop'))]);
    const files = (await readdir(folder, { recursive: true })).map((name) => name.replaceAll('\\', '/'));
    return await use(files.filter((name) => /\/(barque[\w-]*|main)\.mjs$/.test(name)).sort(), folder);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
