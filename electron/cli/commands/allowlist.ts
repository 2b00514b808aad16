import { buildAllowlist, allowlistSheet } from '../../../shared/reports/allowlist.ts';
import { inspectBundle } from '../../engine/use-cases/bundles.ts';
import { exportSheet } from '../../engine/use-cases/export.ts';
import { missingArgumentError } from '../arguments.ts';
import { formatTable } from '../columns.ts';
import { exit } from '../exit.ts';
import { jsonLine } from '../json-lines.ts';
import { loadSpecFromArgs } from '../session.ts';
import type { Command } from './command.ts';

/** `barque allowlist`: lists what security agents must not block, as a table or as a workbook. */
export const allowlist: Command = async ({ arguments: args, console, signal }) => {
  if (args.bundle === undefined) throw missingArgumentError('-b BUNDLE', '-b 离线包');
  const spec = await loadSpecFromArgs(args);
  const { manifest } = await inspectBundle(args.bundle, signal);
  const entries = buildAllowlist(spec, manifest);
  const { title, head, rows } = allowlistSheet(entries, console.language);
  if (args.to !== undefined) await exportSheet({ title, head, rows }, args.to);
  if (args.json) console.print(jsonLine({ type: 'allowlist', allowed: entries }));
  else console.print(args.to === undefined ? formatTable([head, ...rows]) : `${args.to}\n`);
  return exit.success;
};
