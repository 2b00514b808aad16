import { allowlistOf, allowlistSheet } from '../../../shared/reports/allowlist.ts';
import { inspectBundle } from '../../engine/use-cases/bundles.ts';
import { exportSheet } from '../../engine/use-cases/export.ts';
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
  const { manifest } = await inspectBundle(given.bundle, signal);
  const allowed = allowlistOf(spec, manifest);
  const { title, head, rows } = allowlistSheet(allowed, console.language);
  if (given.to !== undefined) await exportSheet({ title, head, rows }, given.to);
  if (given.json) console.print(jsonLine({ type: 'allowlist', allowed }));
  else console.print(given.to === undefined ? tableOf([head, ...rows]) : `${given.to}\n`);
  return exit.success;
};
