import { join } from 'node:path';
import { z } from 'zod';
import { writeDurably } from '../util/durable-file.ts';
import { readOwnedJson } from '../util/owned-file.ts';

const handedOver = z.strictObject({
  schema: z.literal('barque-handed-over/v1'),
  /** ISO 8601. */
  at: z.string(),
  /** `user@machine`. */
  by: z.string(),
  /** Whether the cluster was fully deployed at the handover; the copy has no run journals to derive this from. A stored name. */
  stood: z.boolean(),
});
/** Marks a workspace as a copy that another operator handed over. */
export type HandoverMarker = Pick<z.infer<typeof handedOver>, 'at' | 'by'> & { readonly wasDeployed: boolean };

const fileOf = (dir: string) => join(dir, 'handed-over.json');

/** Undefined if the workspace is not a copy. @throws {ProblemError} `workspace.broken` */
export async function readHandoverMarker(dir: string): Promise<HandoverMarker | undefined> {
  const stored = await readOwnedJson(fileOf(dir), handedOver);
  return stored && { at: stored.at, by: stored.by, wasDeployed: stored.stood };
}

export const writeHandoverMarker = (dir: string, { at, by, wasDeployed }: HandoverMarker): Promise<void> =>
  writeDurably(
    fileOf(dir),
    `${JSON.stringify({ schema: 'barque-handed-over/v1', at, by, stood: wasDeployed }, undefined, 2)}\n`,
    0o600,
  );
