import { readFile } from 'node:fs/promises';
import { parseInventory } from '../../../shared/needs/inventory.ts';
import { decodeFile } from '../../../shared/spec/import/decode-file.ts';
import type { Inventory } from '../../../shared/model/inventory.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { unfencedLines, withPlainSpaces } from '../../../shared/model/text/pasted.ts';

/** Reads an inventory file, which was often pasted through a chat app. @throws {ProblemError} `doctor.inventory-unusable` */
export async function readInventory(path: string): Promise<Inventory> {
  const content = await readFile(path).catch((error: unknown) => {
    const reason = error instanceof Error && 'code' in error ? String(error.code) : String(error);
    throw new ProblemError(problem('doctor.inventory-unusable', { path, reason }));
  });
  const decoded = decodeFile(content);
  return parseInventory('text' in decoded ? withPlainSpaces(unfencedLines(decoded.text).join('\n')) : '', path);
}
