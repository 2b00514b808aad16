import { join } from 'node:path';
import { z } from 'zod';
import type { Project } from '../../../shared/contract/hand-over.ts';
import { writeDurably } from '../util/durable-file.ts';
import { readOwnJson } from '../util/own-file.ts';

const schema = 'barque-project/v1';
const kept = z.strictObject({ schema: z.literal(schema), customer: z.string(), project: z.string() });
const fileOf = (dir: string): string => join(dir, 'project.json');

/** @throws {ProblemError} `workspace.*` */
export async function readProject(dir: string): Promise<Project> {
  const { customer = '', project = '' } = (await readOwnJson(fileOf(dir), kept)) ?? {};
  return { customer, project };
}

/** What is not given stays. */
export async function saveProject(dir: string, given: { readonly [K in keyof Project]?: string | undefined }): Promise<void> {
  const before = await readProject(dir);
  const tidy = (key: keyof Project): string => (given[key] ?? before[key]).trim().slice(0, 200);
  await writeDurably(fileOf(dir), `${JSON.stringify({ schema, customer: tidy('customer'), project: tidy('project') })}\n`, 0o600);
}
