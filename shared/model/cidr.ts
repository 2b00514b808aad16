import ipaddr from 'ipaddr.js';
import { ipv6Bounds, ipv6FromNumber, ipv6ToNumber, isIpv6Family } from './ipv6.ts';

// ipaddr.js also accepts octal, hexadecimal and short forms such as 010.0.0.1 and 10.1. This module rejects them.

/** The first and the last address of a network in CIDR form, or of a range such as `10.0.0.200-10.0.0.220`; NaN for other text. */
function range(cidr: string): Range {
  // cached: validation compares hundreds of nodes with the same networks within one UI frame
  const bounds = rangeCache.get(cidr) ?? parseRange(cidr);
  if (rangeCache.size >= 4096) rangeCache.clear();
  rangeCache.set(cidr, bounds);
  return bounds;
}

type Range = readonly [first: number, last: number];
const rangeCache = new Map<string, Range>();

function parseRange(cidr: string): Range {
  const [from = '', to] = cidr.split('-');
  if (to !== undefined) return [toNumber(from), toNumber(to)];
  if (!ipaddr.IPv4.isValidCIDRFourPartDecimal(cidr)) return [NaN, NaN];
  const [address, prefix] = ipaddr.IPv4.parseCIDR(cidr);
  const size = 2 ** (32 - prefix);
  const first = Math.floor(octetsToNumber(address) / size) * size;
  return [first, first + size - 1];
}

const octetsToNumber = ({ octets }: ipaddr.IPv4): number => octets.reduce((n, octet) => n * 256 + octet, 0);

/** An IPv4 address in dotted form, as a number, for comparing; NaN for other text. */
export const toNumber = (address: string): number =>
  ipaddr.IPv4.isValidFourPartDecimal(address) ? octetsToNumber(ipaddr.IPv4.parse(address)) : NaN;

/** The inverse of `toNumber`. */
export const toAddress = (n: number): string => [24, 16, 8, 0].map((bits) => Math.floor(n / 2 ** bits) % 256).join('.');

/** Clears the host bits of a CIDR: `10.0.0.11/24` becomes `10.0.0.0/24`. */
export function networkCidr(cidr: string): string {
  if (isIpv6Family(cidr)) return `${ipv6FromNumber(ipv6Bounds(cidr)?.[0] ?? 0n)}/${cidr.split('/')[1] ?? '128'}`;
  const [first] = range(cidr);
  return `${toAddress(first)}/${cidr.split('/')[1] ?? '32'}`;
}

/** The broadcast address of a network. */
export const broadcastAddress = (cidr: string): string => toAddress(range(cidr)[1]);

/** Whether two networks in CIDR form, or ranges, share an address; host bits are allowed. Two families share none. */
export function overlaps(a: string, b: string): boolean {
  if (isIpv6Family(a)) {
    const [one, other] = [ipv6Bounds(a), ipv6Bounds(b)];
    return one !== undefined && other !== undefined && one[0] <= other[1] && other[0] <= one[1];
  }
  const [aFirst, aLast] = range(a);
  const [bFirst, bLast] = range(b);
  return aFirst <= bLast && bFirst <= aLast;
}

/** Whether a CIDR contains an address. */
export function contains(cidr: string, address: string): boolean {
  if (isIpv6Family(address)) return overlaps(`${address}/128`, cidr);
  const [first, last] = range(cidr);
  const n = toNumber(address);
  return first <= n && n <= last;
}

/** The fewest CIDRs that cover exactly these addresses: `10.0.0.12/31` for 10.0.0.12 and 10.0.0.13. */
export function aggregateCidrs(addresses: readonly string[]): string[] {
  const ipv4 = addresses.filter((one) => !isIpv6Family(one)).map((one) => BigInt(toNumber(one)));
  return [
    ...aggregate(ipv4).map(({ first, hostBits }) => `${toAddress(Number(first))}/${32 - hostBits}`),
    ...aggregate(addresses.filter(isIpv6Family).map(ipv6ToNumber)).map(
      ({ first, hostBits }) => `${ipv6FromNumber(first)}/${128 - hostBits}`,
    ),
  ];
}

function aggregate(numbers: readonly bigint[]): { first: bigint; hostBits: number }[] {
  const all = [...new Set(numbers)].sort((a, b) => (a < b ? -1 : 1));
  const blocks: { first: bigint; hostBits: number }[] = [];
  for (let index = 0; index < all.length;) {
    const first = all[index] ?? 0n;
    let size = 1;
    while (first % BigInt(2 * size) === 0n && all[index + 2 * size - 1] === first + BigInt(2 * size - 1)) size *= 2;
    blocks.push({ first, hostBits: Math.log2(size) });
    index += size;
  }
  return blocks;
}
