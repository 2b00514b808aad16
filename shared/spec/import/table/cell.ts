import type { z } from 'zod';
import { normalizeInput, parseLabelList, parseTaintList, parseIntegerInput } from '../../draft/normalize.ts';
import type { Format } from '../../../model/format.ts';
import { address, hostname, interfaceName, path, port } from '../../../model/scalars.ts';
import { problem, type Problem } from '../../../problems/problem.ts';
import type { Column } from './columns.ts';

const columnFormats: Partial<Record<Column, readonly [format: Format, schema: z.ZodType]>> = {
  address: ['address', address],
  nodeAddress: ['address', address],
  port: ['port', port],
  hostname: ['hostname', hostname],
  interface: ['interface', interfaceName],
  storageRoot: ['path', path],
};

/** Validates a cell, or one value of a range in it. Columns with secrets are not checked. */
export function validateCell(column: Column, value: string, at: string): Problem[] {
  const toProblem = (found: string, format: Format) => problem('import.value', { at, found: found.slice(0, 80), format });
  if (column === 'labels') return parseLabelList(value).invalid.map((entry) => toProblem(entry, 'labels'));
  if (column === 'taints') return parseTaintList(value).invalid.map((entry) => toProblem(entry, 'taints'));
  const [format, schema] = columnFormats[column] ?? [];
  if (!format || !schema) return [];
  const normalized = column === 'port' ? parseIntegerInput(value) : normalizeInput(value);
  return schema.safeParse(normalized).success ? [] : [toProblem(value, format)];
}

/** Strips a spreadsheet's formatting from an integer: `22.0`, `2,222`, `2.2E+01`, `'22`, `="22"`. */
export const stripNumberFormat = (text: string): string =>
  normalizeInput(text)
    .replace(/^'|^="(.*)"$/, '$1')
    .replace(/^\d(\.\d+)?e\+0?[1-4]$/i, (number) => String(Number(number)))
    .replace(/(?<=\d)[.,]0{1,2}$/, '')
    .replace(/^(\d{1,2})(?:[, '’]|\.(?!000))(\d{3})$/, '$1$2');
