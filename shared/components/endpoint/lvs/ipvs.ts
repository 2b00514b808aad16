// Sources: ip_vs_info_seq_show in net/netfilter/ipvs/ip_vs_ctl.c.

/** Where the kernel lists its virtual services, once ip_vs is loaded. */
export const ipvsTable = '/proc/net/ip_vs';

export interface Socket {
  readonly address: string;
  readonly port: number;
}

const hex = (value: number, digits: number): string => value.toString(16).toUpperCase().padStart(digits, '0');

/** A TCP service as that table names it. */
export const ipvsName = ({ address, port }: Socket): string =>
  `TCP  ${address.replace(/(\d+)\.?/g, (_, byte: string) => hex(Number(byte), 2))}:${hex(port, 4)}`;

/** The virtual services in that table by their names, each with the IPv4 addresses of its real servers. */
export function parseIpvsServices(table: string): ReadonlyMap<string, readonly string[]> {
  const services = new Map<string, string[]>();
  let servers: string[] = [];
  for (const line of table.split('\n')) {
    const [name] = /^(?:TCP|UDP|SCTP|FWM) +\S+/.exec(line) ?? [];
    const [, server] = /^ +-> ([0-9A-F]{8}):/.exec(line) ?? [];
    if (name !== undefined) services.set(name, (servers = []));
    if (server !== undefined)
      servers.push([0, 2, 4, 6].map((offset) => Number.parseInt(server.slice(offset, offset + 2), 16)).join('.'));
  }
  return services;
}
