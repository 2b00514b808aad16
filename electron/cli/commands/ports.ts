import { listConnections, connectionSheet } from '../../../shared/reports/connections.ts';
import { exportSheet } from '../../engine/use-cases/export.ts';
import { formatTable } from '../columns.ts';
import { exit } from '../exit.ts';
import { jsonLine } from '../json-lines.ts';
import { loadSpecFromArgs } from '../session.ts';
import type { Command } from './command.ts';

/** `barque ports`: lists the connections that the firewalls must allow, as a table or as a workbook. */
export const ports: Command = async ({ arguments: args, console }) => {
  const { language } = console;
  const spec = await loadSpecFromArgs(args);
  const { title, head, rows } = connectionSheet(spec, language);
  if (args.to !== undefined) await exportSheet({ title, head, rows }, args.to);
  if (args.json) {
    const addresses = (endpoints: readonly { readonly addresses: readonly string[] }[]) =>
      endpoints.flatMap((endpoint) => endpoint.addresses);
    const connections = listConnections(spec).map(({ from, to, protocol, port, why: purpose }) => {
      return { from: addresses(from), to: addresses(to), protocol, port, why: purpose[language] };
    });
    console.print(jsonLine({ type: 'ports', connections }));
  } else if (args.to === undefined) console.print(formatTable([head, ...rows.map((row) => row.map(String))]));
  else console.print(`${args.to}\n`);
  return exit.success;
};
