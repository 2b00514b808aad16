import { join } from 'node:path';
import { z } from 'zod';
import { erasureRecord, type ErasureRecord, handoverRecord, type HandoverRecord } from '../../../../shared/model/key-records.ts';
import { writeDurably } from '../../util/durable-file.ts';
import { readOwnedJson } from '../../util/owned-file.ts';

const records = z.strictObject({
  schema: z.literal('barque-keys/v1'),
  handedOver: z.array(handoverRecord),
  /** Absent while the keys are here. */
  erased: erasureRecord.optional(),
});
/** Who received copies of the cluster's keys, and whether the keys were erased here. For the report and for audits. */
export type KeyRecords = Omit<z.infer<typeof records>, 'schema'>;

const fileOf = (dir: string) => join(dir, 'keys.json');

/** Reads the records of the workspace in `dir`. */
export async function readKeyRecords(dir: string): Promise<KeyRecords> {
  const { handedOver, erased } = (await readOwnedJson(fileOf(dir), records)) ?? { handedOver: [] };
  return { handedOver, ...(erased && { erased }) };
}

export async function recordHandover(dir: string, record: HandoverRecord): Promise<void> {
  const known = await readKeyRecords(dir);
  await write(dir, { ...known, handedOver: [...known.handedOver, record] });
}

/** If an interrupted erasure is repeated, both records are combined. */
export async function recordErasure(dir: string, record: ErasureRecord): Promise<void> {
  const known = await readKeyRecords(dir);
  const union = (before: readonly string[] = [], now: readonly string[]) => [...new Set([...before, ...now])].sort();
  const { secrets, files } = record;
  await write(dir, {
    ...known,
    erased: { ...record, secrets: union(known.erased?.secrets, secrets), files: union(known.erased?.files, files) },
  });
}

const write = (dir: string, content: KeyRecords): Promise<void> =>
  writeDurably(fileOf(dir), `${JSON.stringify({ schema: 'barque-keys/v1', ...content }, undefined, 2)}\n`, 0o600);
