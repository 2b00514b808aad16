import { join } from 'node:path';
import { z } from 'zod';
import { writeDurably } from '../util/durable-file.ts';
import { readOwnJson } from '../util/own-file.ts';

const handedOver = z.strictObject({
  schema: z.literal('barque-handed-over/v1'),
  /** ISO 8601. */
  at: z.string(),
  /** `user@machine`. */
  by: z.string(),
  /** Whether the cluster was fully deployed at that time. The copy has no runs that would show it. */
  stood: z.boolean(),
});
/** Marks a workspace as a copy that was handed over. */
export type HandedOver = Omit<z.infer<typeof handedOver>, 'schema'>;

const fileOf = (dir: string) => join(dir, 'handed-over.json');

/** Undefined if the workspace is not a copy. @throws {ProblemError} `workspace.broken` */
export const readHandedOver = (dir: string): Promise<HandedOver | undefined> => readOwnJson(fileOf(dir), handedOver);

export const markHandedOver = (dir: string, marker: HandedOver): Promise<void> =>
  writeDurably(fileOf(dir), `${JSON.stringify({ schema: 'barque-handed-over/v1', ...marker }, undefined, 2)}\n`, 0o600);
