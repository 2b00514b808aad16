import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { writeDurably } from '../../util/durable-file.ts';
import { readRegularFile } from '../../util/owned-file.ts';
import { type PracticeV1, hostV1, practiceV1 } from './format-v1.ts';
import {
  hostSchema,
  practiceSchema,
  type SavedHost,
  savedHost,
  type SavedPractice,
  savedPractice,
  hostFile,
  hostsDirectory,
  practiceFile,
} from './format.ts';

/**
 * The saved state of a simulated (practice) cluster: `practice` is the cluster-wide part. `v1` is that part in format v1, which
 * still has to be converted.
 */
export interface Saved {
  readonly practice: SavedPractice;
  readonly hosts: ReadonlyMap<string, SavedHost>;
  readonly v1?: PracticeV1;
}

const versionHeader = z.object({ schema: z.string().regex(/^barque-practice\/v\d+$/) });

/**
 * Reads the saved state in a directory; undefined if it is missing or incomplete. Before an earlier format is converted, a copy
 * is kept.
 * @throws {ProblemError} `engine.practice-newer` for the format of a newer version
 */
export async function readSaved(dir: string): Promise<Saved | undefined> {
  const json = await readJson(practiceFile(dir));
  const schema = versionHeader.safeParse(json).data?.schema;
  if (schema === practiceV1.shape.schema.value) return readV1(dir, json);
  if (schema !== undefined && schema !== practiceSchema)
    throw new ProblemError(problem('engine.practice-newer', { schema, known: practiceSchema }));
  const practice = savedPractice.safeParse(json).data;
  return practice && { practice, hosts: await readHosts(dir, savedHost) };
}

async function readV1(dir: string, json: unknown): Promise<Saved | undefined> {
  const v1 = practiceV1.safeParse(json).data;
  if (!v1) return undefined;
  const v1Hosts = await readHosts(dir, hostV1);
  for (const path of [practiceFile(dir), ...[...v1Hosts.keys()].map((name) => hostFile(dir, name))])
    await writeDurably(`${path}.v1`, (await readRegularFile(path)) ?? '', 0o600);
  const hosts = [...v1Hosts.values()].map((host): [string, SavedHost] => [
    host.name,
    { ...host, schema: hostSchema, state: { ...host.state, on: true } },
  ]);
  const { masters, workers, speed, now, password, login, holder } = v1;
  const practice: SavedPractice = { schema: practiceSchema, masters, workers, speed, now, password, login, etcds: [], holder };
  return { practice, hosts: new Map(hosts), v1 };
}

async function readHosts<T extends { readonly name: string }>(dir: string, schema: z.ZodType<T>): Promise<Map<string, T>> {
  const names = (await readdir(hostsDirectory(dir)).catch(() => [])).filter((name) => name.endsWith('.json'));
  const hosts = await Promise.all(
    names.map(async (name) => schema.safeParse(await readJson(join(hostsDirectory(dir), name))).data),
  );
  return new Map(hosts.flatMap((host) => (host ? [[host.name, host]] : [])));
}

async function readJson(path: string): Promise<unknown> {
  try {
    return JSON.parse((await readRegularFile(path))?.toString('utf8') ?? '');
  } catch {
    return undefined;
  }
}
