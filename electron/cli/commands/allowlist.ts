import { allowlistOf, allowlistSheet } from '../../../shared/report/allowlist.ts';
import { openBundle } from '../../engine/bundle/bundle.ts';
import { workbookOf } from '../../engine/documents/workbook.ts';
import { writeDurably } from '../../engine/files/durable-file.ts';
import { missing } from '../arguments.ts';
import { tableOf } from '../columns.ts';
import { exit } from '../exit.ts';
import { jsonLine } from '../json-lines.ts';
import { givenSpec } from '../session.ts';
import type { Command } from './command.ts';

/** `barque allowlist`: what security agents must leave alone, as a table or as a workbook. */
export const allowlist: Command = async ({ arguments: given, console, signal }) => {
  if (given.bundle === undefined) throw missing('-b BUNDLE', '-b 离线包');
  const spec = await givenSpec(given);
  const bundle = await openBundle(given.bundle, signal);
  await bundle.close();
  const allowed = allowlistOf(spec, bundle.manifest);
  const { title, head, rows } = allowlistSheet(allowed, console.language);
  if (given.to !== undefined) await writeDurably(given.to, await workbookOf([{ title, head, rows }]), 0o644);
  if (given.json) console.print(jsonLine({ type: 'allowlist', allowed }));
  else console.print(given.to === undefined ? tableOf([head, ...rows]) : `${given.to}\n`);
  return exit.success;
};
