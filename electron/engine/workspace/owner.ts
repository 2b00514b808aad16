import { join } from 'node:path';
import { z } from 'zod';
import { writeDurably } from '../util/durable-file.ts';
import { readOwnedJson } from '../util/owned-file.ts';

const ownerFile = z.strictObject({ schema: z.literal('barque-owner/v1'), name: z.string() });
const fileOf = (dir: string) => join(dir, 'owner.json');

/** The person who is responsible for renewing the certificates; empty if nobody was named. @throws {ProblemError} `workspace.*` */
export const readOwner = async (dir: string): Promise<string> => (await readOwnedJson(fileOf(dir), ownerFile))?.name ?? '';

export const saveOwner = (dir: string, name: string): Promise<void> =>
  writeDurably(fileOf(dir), `${JSON.stringify({ schema: 'barque-owner/v1', name: name.trim() })}\n`, 0o600);
