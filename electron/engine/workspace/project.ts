import { join } from 'node:path';
import { z } from 'zod';
import type { Project } from '../../../shared/contract/handover.ts';
import { writeDurably } from '../util/durable-file.ts';
import { readOwnedJson } from '../util/owned-file.ts';

const schema = 'barque-project/v1';
const projectFile = z.strictObject({ schema: z.literal(schema), customer: z.string(), project: z.string() });
const fileOf = (dir: string): string => join(dir, 'project.json');

/** Reads the customer and project names for the handover documents. @throws {ProblemError} `workspace.*` */
export async function readProject(dir: string): Promise<Project> {
  const { customer = '', project = '' } = (await readOwnedJson(fileOf(dir), projectFile)) ?? {};
  return { customer, project };
}

/** Fields that are omitted keep their values. */
export async function saveProject(dir: string, update: { readonly [K in keyof Project]?: string | undefined }): Promise<void> {
  const before = await readProject(dir);
  const normalize = (key: keyof Project): string => (update[key] ?? before[key]).trim().slice(0, 200);
  await writeDurably(
    fileOf(dir),
    `${JSON.stringify({ schema, customer: normalize('customer'), project: normalize('project') })}\n`,
    0o600,
  );
}
