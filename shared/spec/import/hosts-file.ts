import type { TextFormat } from './format.ts';
import { limits } from '../../model/limits.ts';
import type { ImportedHost } from './found.ts';
import { skippedItem, type SkippedItem } from './skipped.ts';

const ipv4 = /^\d{1,3}(\.\d{1,3}){3}$/;
const ipv6 = /^[\da-f]*:[\da-f:.%\w]*$/i;
const namePattern = /^(?=[\d-]*[a-z])\w[\w.-]*$/i;

interface Line {
  /** The line number. */
  readonly at: string;
  readonly address: string;
  readonly names: readonly string[];
}

/** Splits the text into host lines and others, such as the command above them; undefined if it is not a hosts file. */
function parseLines(text: string): { readonly hosts: readonly Line[]; readonly others: readonly Line[] } | undefined {
  const lines = text.split(/\r\n?|\n/).flatMap((line, i): Line[] => {
    const [address = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
    return address === '' ? [] : [{ at: String(i + 1), address, names }];
  });
  const isHost = ({ address }: Line) => ipv4.test(address) || ipv6.test(address);
  // several lines with one address are one host
  const byAddress = new Map<string, { readonly at: string; readonly names: Set<string> }>();
  for (const { at, address, names } of lines.filter(isHost)) {
    const host = byAddress.get(address) ?? { at, names: new Set() };
    names.forEach((one) => host.names.add(one));
    byAddress.set(address, host);
  }
  const hosts = [...byAddress].map(([address, { at, names }]): Line => ({ at, address, names: [...names] }));
  // a name has one address; a word in several lines is a user or a password
  const names = hosts.filter((line) => !isLoopback(line)).flatMap((line) => [...new Set(line.names)]);
  const areUnique = new Set(names).size === names.length || hosts.some(isLoopback);
  const areNames = names.every((one) => namePattern.test(one) && one !== 'root') && areUnique;
  return areNames && hosts.every((line) => line.names.length > 0)
    ? { hosts, others: lines.filter((line) => !isHost(line)) }
    : undefined;
}

const isLoopback = ({ address, names }: Line): boolean =>
  /^(127\.|0\.0\.0\.0$|::1$)/.test(address) || names.some((one) => /^(localhost|ip6-\w+)$/.test(one));
/** Finds the short name of a host that also has its FQDN: `m1.example.com m1`. */
const findShortName = ({ names }: Line): string | undefined =>
  names.find((short) => !short.includes('.') && names.some((full) => full.startsWith(`${short}.`)));

/** /etc/hosts: an address, the host's name and its aliases. A similar list that contains roles is a table. */
export const hostsFile: TextFormat = {
  kind: 'hosts-file',
  recognises: (text) => {
    const lines = parseLines(text)?.hosts ?? [];
    return lines.some(isLoopback) || lines.some((line) => findShortName(line) !== undefined);
  },
  read: (text) => {
    const lines = parseLines(text);
    const skipped: SkippedItem[] = (lines?.others ?? []).map(({ at }) => skippedItem('line', at, 'not-understood'));
    const ipv6Lines = (lines?.hosts ?? []).filter((line) => !isLoopback(line) && ipv6.test(line.address));
    const ipv6ByName = new Map(ipv6Lines.toReversed().flatMap((line) => line.names.map((name) => [name, line] as const)));
    const findIpv6Line = ({ names }: Line): Line | undefined => names.flatMap((name) => ipv6ByName.get(name) ?? [])[0];
    const paired = new Set(lines?.hosts.filter((line) => !isLoopback(line) && ipv4.test(line.address)).map(findIpv6Line));
    const hosts = (lines?.hosts ?? []).flatMap((line): ImportedHost[] => {
      if (paired.has(line)) return [];
      const { address, names } = line;
      const nodeName = findShortName(line) ?? names.find((one) => !one.includes('.')) ?? names[0] ?? '';
      const skipReason = isLoopback(line) ? 'loopback' : ipv6.test(address) ? 'ipv6' : undefined;
      if (skipReason === undefined) {
        skipped.push(...names.filter((one) => one !== nodeName).map((one) => skippedItem('host', one, 'alias')));
        return [{ name: nodeName, address, nodeAddressV6: findIpv6Line(line)?.address }];
      }
      skipped.push(skippedItem('host', `${names[0] ?? ''} (${address})`, skipReason));
      return [];
    });
    return { hosts: hosts.slice(0, limits.nodes + 1), skipped, problems: [] };
  },
};
