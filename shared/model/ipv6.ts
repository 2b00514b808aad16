import ipaddr from 'ipaddr.js';

/** An IPv6 address without a zone. ipaddr.js would also accept a dotted IPv4 suffix, which Kubernetes rejects. */
export const isIpv6Address = (text: string): boolean => /^[\da-f:]{2,39}$/i.test(text) && ipaddr.IPv6.isValid(text);

/** Whether an address, a CIDR or a range is written in the IPv6 family. It does not validate. */
export const isIpv6Family = (text: string): boolean => text.includes(':');

/** An address as a 128-bit number. It must be valid. */
export const ipv6ToNumber = (address: string): bigint =>
  ipaddr.IPv6.parse(address).parts.reduce((n, part) => (n << 16n) + BigInt(part), 0n);

/** The inverse of `ipv6ToNumber`, in the canonical form of RFC 5952, which Kubernetes and Linux print. */
export const ipv6FromNumber = (n: bigint): string =>
  new ipaddr.IPv6([7, 6, 5, 4, 3, 2, 1, 0].map((part) => Number(BigInt.asUintN(16, n >> BigInt(16 * part))))).toRFC5952String();

/** Rewrites the IPv6 addresses of an address, a CIDR or a range in canonical form. Other text is unchanged. */
export const canonicalIpv6 = (text: string): string =>
  text.replace(/[^/-]+/g, (part) => (isIpv6Address(part) ? ipv6FromNumber(ipv6ToNumber(part)) : part));

/** The first and the last address of a CIDR or of a range such as `fd00::10-fd00::20`; undefined for other text. */
export function ipv6Bounds(text: string): readonly [first: bigint, last: bigint] | undefined {
  const [, from = '', prefix, to] = /^([^/-]+)(?:\/(0|[1-9]\d{0,2})|-(.+))$/.exec(text) ?? [];
  if (!isIpv6Address(from)) return undefined;
  if (to !== undefined) return isIpv6Address(to) ? [ipv6ToNumber(from), ipv6ToNumber(to)] : undefined;
  if (Number(prefix) > 128) return undefined;
  const size = 1n << BigInt(128 - Number(prefix));
  const first = (ipv6ToNumber(from) / size) * size;
  return [first, first + size - 1n];
}

/** Whether text is an IPv6 CIDR whose host bits are zero. */
export function isIpv6Network(text: string): boolean {
  const [address = '', prefix] = text.split('/');
  const first = prefix === undefined ? undefined : ipv6Bounds(text)?.[0];
  return first !== undefined && first === ipv6ToNumber(address);
}

/** Whether an address or a CIDR is in the global unicast range (2000::/3) or the unique local one (fc00::/7). */
export const isRoutableIpv6 = (text: string): boolean => /^([23][\da-f]{3}|f[cd][\da-f]{2}):/i.test(text);
