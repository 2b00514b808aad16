import { ProblemError } from '../../../shared/problems/problem.ts';
import {
  type Connection,
  type Ipv6Connection,
  listConnections,
  listIpv6Connections,
  connectionSheet,
} from '../../../shared/reports/connections.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { exportSheet, loadFrozenSpec } from '../../engine/use-cases/export.ts';
import type { Arguments } from '../arguments.ts';
import { formatTable } from '../columns.ts';
import { exit } from '../exit.ts';
import { jsonLine } from '../json-lines.ts';
import { loadSpecFromArgs, loadWorkspaceFromArgs } from '../session.ts';
import type { Command } from './command.ts';

/** `barque ports`: lists the connections that the firewalls must allow, as a table or as a workbook. */
export const ports: Command = async ({ arguments: args, console }) => {
  const { language } = console;
  const spec = await loadSpecWithIpv6(args);
  const { title, head, rows } = connectionSheet(spec, language);
  if (args.to !== undefined) await exportSheet({ title, head, rows }, args.to);
  if (args.json) {
    const addresses = (endpoints: Connection['from']) => endpoints.flatMap((endpoint) => endpoint.addresses);
    const ends = ({ from, to }: Connection | Ipv6Connection) => ({ from: addresses(from), to: addresses(to) });
    const toJson = <C extends Connection | Ipv6Connection>(connection: C) => {
      const protocol: C['protocol'] = connection.protocol;
      return { ...ends(connection), protocol, port: connection.port, why: connection.why[language] };
    };
    // separate fields, so that a script that makes IPv4 rules of `connections` keeps working
    const ipv6 = spec.network.dualStack === true && {
      ipv6Connections: listIpv6Connections(spec).map(toJson),
      ipv6Undetected: spec.nodes.filter(({ nodeAddressV6 }) => nodeAddressV6 === undefined).map(({ name }) => name),
    };
    console.print(jsonLine({ type: 'ports', connections: listConnections(spec).map(toJson), ...ipv6 }));
  } else if (args.to === undefined) console.print(formatTable([head, ...rows.map((row) => row.map(String))]));
  else console.print(`${args.to}\n`);
  return exit.success;
};

/** The spec, with the IPv6 addresses that were detected if its cluster is deployed. */
async function loadSpecWithIpv6(args: Arguments): Promise<ClusterSpec> {
  const spec = await loadSpecFromArgs(args);
  if (spec.network.dualStack !== true) return spec;
  try {
    return await loadFrozenSpec({ workspace: await loadWorkspaceFromArgs(args), spec });
  } catch (error) {
    if (error instanceof ProblemError && error.problems[0].code === 'workspace.missing') return spec;
    throw error;
  }
}
