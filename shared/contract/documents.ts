import { z } from 'zod';
import { call } from './define.ts';
import { plannedStep } from './plans.ts';
import { path } from './scalars.ts';
import { runOperation } from '../operations/requests.ts';
import { operationPlan } from './operations.ts';

/** A sheet of a workbook: title, column headings and rows. */
export const sheet = z.strictObject({
  title: z.string().min(1).max(31),
  head: z.array(z.string().max(256)).min(1).max(50),
  rows: z.array(z.array(z.union([z.string().max(32_000), z.number()])).max(50)).max(20_000),
});
export type Sheet = z.infer<typeof sheet>;

const rows = z.array(z.array(z.string()));

/**
 * Calls for documents that are exchanged with a customer. Content is transferred as base64, because a browser may run on another
 * machine than the engine.
 */
export const documents = {
  /** A workbook (.xlsx) for the customer to fill in, with a row for each node. */
  'documents.nodeTemplate': call(
    z.strictObject({ language: z.enum(['en', 'zh']) }),
    z.strictObject({ name: z.string(), content: z.base64() }),
  ),
  /** Barque's own template of a Word document. It can be edited and used instead of the built-in one. */
  'documents.wordTemplate': call(
    z.strictObject({ which: z.enum(['delivery', 'change-sheet']), language: z.enum(['en', 'zh']) }),
    z.strictObject({ name: z.string(), content: z.base64() }),
  ),
  /** The change request (.docx) of a plan, for approval; `template` is a path on the engine's machine. */
  'documents.changeSheet': call(
    z.strictObject({
      cluster: z.string(),
      practice: z.boolean(),
      steps: z.array(plannedStep),
      language: z.enum(['en', 'zh']),
      template: path.optional(),
    }),
    z.strictObject({ name: z.string(), content: z.base64() }),
  ),
  /** The change request (.docx) of an operation, from the last item of its preview. `windowEnd` is a local time such as `05:30`. */
  'documents.changeRequest': call(
    z.strictObject({
      operation: runOperation,
      cluster: z.string(),
      practice: z.boolean(),
      plan: operationPlan,
      windowEnd: z.string().max(5).optional(),
      language: z.enum(['en', 'zh']),
    }),
    z.strictObject({ name: z.string(), content: z.base64() }),
  ),
  /** A workbook (.xlsx) of tables that the UI shows. */
  'documents.workbook': call(
    z.strictObject({ name: z.string().min(1).max(253), sheets: z.array(sheet).min(1).max(20) }),
    z.strictObject({ name: z.string(), content: z.base64() }),
  ),
  /** The cells of a workbook's sheets, starting with the first rows. `importWorkbook` (shared/spec/import) reads nodes from them. */
  'documents.readNodes': call(
    z.strictObject({ content: z.base64().max(6_000_000) }),
    z.strictObject({ sheets: z.array(z.strictObject({ name: z.string(), rows })), rows: rows.describe('of the first sheet') }),
  ),
};
