import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { leafGroups, renewalStrategies } from '../../../shared/cluster/certificates/leaf-groups.ts';
import { syncDirectory, unusablePathError, writeDurably } from '../util/durable-file.ts';
import { readOwnedJson } from '../util/owned-file.ts';

/** The state of a certificate renewal, as stored in renewal.json. The keys are stored names. */
const record = z.strictObject({
  schema: z.literal('barque-renewal/v1'),
  /** When the renewal started, ISO 8601. */
  begun: z.string(),
  groups: z.array(z.enum(leafGroups)),
  /** The nodes' names in the spec. */
  nodes: z.array(z.string()),
  /** Whether all new certificates are issued and stored. From then on they may be on nodes, so they are not reissued. */
  made: z.boolean(),
  /**
   * The renewal strategy chosen at the start. A resumed renewal keeps it, because the half-renewed cluster could lead to a
   * different choice. Absent in records of earlier Barque versions.
   */
  manner: z.enum(renewalStrategies).optional(),
});
/** An unfinished renewal, with everything that is needed to resume it. */
export type RenewalRecord = Omit<z.infer<typeof record>, 'schema'>;

const fileOf = (dir: string) => join(dir, 'renewal.json');

/** The unfinished renewal of the workspace in `dir`, if there is one. */
export async function readRenewal(dir: string): Promise<RenewalRecord | undefined> {
  const stored = await readOwnedJson(fileOf(dir), record);
  if (stored === undefined) return undefined;
  const { begun: startedAt, groups, nodes, made: isIssued, manner: strategy } = stored;
  return { begun: startedAt, groups, nodes, made: isIssued, ...(strategy && { manner: strategy }) };
}

export const saveRenewal = (dir: string, content: RenewalRecord): Promise<void> =>
  writeDurably(fileOf(dir), `${JSON.stringify({ schema: 'barque-renewal/v1', ...content }, undefined, 2)}\n`, 0o600);

/** Deletes the record of a finished renewal. */
export async function deleteRenewal(dir: string): Promise<void> {
  const path = fileOf(dir);
  await rm(path, { force: true }).catch((error: unknown) => Promise.reject(unusablePathError(path, error)));
  await syncDirectory(dirname(path));
}
