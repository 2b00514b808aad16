import ipaddr from 'ipaddr.js';
import { networkCidr } from '../../../shared/model/cidr.ts';
import type { Format } from '../../../shared/model/format.ts';
import { ipv6Bounds, isIpv6Address, isIpv6Family, isRoutableIpv6 } from '../../../shared/model/ipv6.ts';

/** Common mistakes in a typed value that can be explained better than by its expected format. */
export type InputMistake =
  // a URL scheme, path or port around an address
  | { readonly kind: 'extra-part'; readonly part: string }
  // 'numbers' is a malformed IPv4 address; 'whole-disk' is the path `/`; 'dots' is a path with `.` or `..`
  | { readonly kind: 'ipv6' | 'no-prefix' | 'numbers' | 'capitals' | 'characters' | 'relative' | 'whole-disk' | 'dots' }
  // 'ipv6-cidr' is in the field of an IPv4 CIDR; the others are in an IPv6 field, where 'groups' is a malformed address
  | { readonly kind: 'ipv6-cidr' | 'ipv4' | 'brackets' | 'link-local' | 'not-routable' | 'groups' | 'no-prefix-v6' }
  // a CIDR with host bits set, or a port range with the larger number first
  | { readonly kind: 'host-bits' | 'reversed'; readonly suggestion: string };

/** Finds a common mistake in a value; undefined if there is none, so that the expected format is shown instead. */
export function diagnoseInput(format: Format, value: string): InputMistake | undefined {
  switch (format) {
    case 'address':
      return diagnoseHost(value);
    case 'addressOrName':
    case 'dnsName':
      return diagnoseHost(value) ?? diagnoseCharacters(value, /^[a-z0-9.-]*$/);
    case 'cidr':
      return diagnoseCidr(value);
    case 'addressV6': {
      const [part] = /\/.*$/.exec(value) ?? [];
      return diagnoseIpv6(value) ?? (part === undefined ? undefined : { kind: 'extra-part', part });
    }
    case 'cidrV6':
      return diagnoseCidrV6(value);
    case 'addressRange':
      return isIpv6Family(value) ? diagnoseRangeV6(value) : undefined;
    case 'path':
      return diagnosePath(value);
    case 'portRange': {
      const [, from, to] = /^(\d+)-(\d+)$/.exec(value) ?? [];
      const isReversed = from !== undefined && to !== undefined && Number(from) > Number(to) && Number(from) <= 65_535;
      return isReversed ? { kind: 'reversed', suggestion: `${to}-${from}` } : undefined;
    }
    default:
      return undefined;
  }
}

const isIpv6 = (value: string): boolean => ipaddr.IPv6.isValid(value.replace(/^\[|\](:\d+)?$|\/\d+$/g, ''));

function diagnoseHost(value: string): InputMistake | undefined {
  const [part] = /^[a-z]+:\/\//i.exec(value) ?? /\/.*$/.exec(value) ?? [];
  if (part !== undefined) return { kind: 'extra-part', part };
  if (isIpv6(value)) return { kind: 'ipv6' };
  const [port] = /:\d*$/.exec(value) ?? [];
  if (port !== undefined) return { kind: 'extra-part', part: port };
  return /^[\d.]+$/.test(value) ? { kind: 'numbers' } : undefined;
}

function diagnoseCidr(value: string): InputMistake | undefined {
  if (isIpv6(value)) return { kind: 'ipv6-cidr' };
  if (ipaddr.IPv4.isValidFourPartDecimal(value)) return { kind: 'no-prefix' };
  if (!ipaddr.IPv4.isValidCIDRFourPartDecimal(value)) return undefined;
  const [, prefix = ''] = value.split('/');
  return { kind: 'host-bits', suggestion: `${ipaddr.IPv4.networkAddressFromCIDR(value).toString()}/${prefix}` };
}

/** Diagnoses the address of an IPv6 value, which may have a prefix length or a zone. */
function diagnoseIpv6(value: string): InputMistake | undefined {
  if (/[[\]【】]/.test(value)) return { kind: 'brackets' };
  const [address = ''] = value.split(/[/%]/);
  if (/^\d+\.[\d.]*$/.test(address)) return { kind: 'ipv4' };
  if (!isIpv6Address(address)) return { kind: 'groups' };
  if (/^fe[89ab][\da-f]:/i.test(address)) return { kind: 'link-local' };
  if (!isRoutableIpv6(address)) return { kind: 'not-routable' };
  const [zone] = /%[^/]*/.exec(value) ?? [];
  return zone === undefined ? undefined : { kind: 'extra-part', part: zone };
}

function diagnoseCidrV6(value: string): InputMistake | undefined {
  const mistake = diagnoseIpv6(value);
  if (mistake) return mistake;
  if (!/\/./.test(value)) return { kind: 'no-prefix-v6' };
  return ipv6Bounds(value) && { kind: 'host-bits', suggestion: networkCidr(value) };
}

function diagnoseRangeV6(value: string): InputMistake | undefined {
  const [from = '', to] = value.split('-');
  if (to === undefined) return value.includes('/') ? diagnoseCidrV6(value) : diagnoseIpv6(value);
  const [first = 0n, last = 0n] = ipv6Bounds(value) ?? [];
  return diagnoseIpv6(from) ?? diagnoseIpv6(to) ?? (first > last ? { kind: 'reversed', suggestion: `${to}-${from}` } : undefined);
}

function diagnosePath(value: string): InputMistake | undefined {
  if (/^\/+$/.test(value)) return { kind: 'whole-disk' };
  if (!value.startsWith('/')) return { kind: 'relative' };
  if (/(^|\/)\.\.?(\/|$)/.test(value)) return { kind: 'dots' };
  return diagnoseCharacters(value, /^[A-Za-z0-9._@%+=,/-]*$/);
}

function diagnoseCharacters(value: string, allowed: RegExp): InputMistake | undefined {
  if (allowed.test(value)) return undefined;
  return { kind: allowed.test(value.toLowerCase()) ? 'capitals' : 'characters' };
}
