import { networkChoices } from '../../components/chosen.ts';
import { overlaps } from '../../model/cidr.ts';
import { isIpv6Family } from '../../model/ipv6.ts';
import { addressV6, cidrV6 } from '../../model/scalars.ts';
import { normalizeInput, splitEntries } from '../draft/normalize.ts';
import type { ClusterField, ImportedSetting } from './found.ts';
import { skippedItem, type SkippedItem, type SkipReason } from './skipped.ts';

interface Outcome {
  readonly settings: readonly ImportedSetting[];
  readonly skipped: readonly SkippedItem[];
}

/** Splits each pod or Service CIDR list by IP family. A list with both families turns dual stack on, as in Kubernetes. */
export function splitCidrLists(found: readonly ImportedSetting[]): Outcome {
  const skipped: SkippedItem[] = [];
  const settings = found.flatMap((setting): ImportedSetting[] => {
    const { field, value, from } = setting;
    if (field !== 'podSubnet' && field !== 'serviceSubnet') return [setting];
    const cidrs = splitEntries(value);
    const [ipv4, ipv6] = [cidrs.find((one) => !isIpv6Family(one)), cidrs.find(isIpv6Family)];
    if (ipv6 === undefined) return [{ ...setting, value: ipv4 ?? '' }];
    if (ipv6 === cidrs[0]) skipped.push(skippedItem('setting', from, ipv4 === undefined ? 'ipv6-only' : 'ipv6-first'));
    if (ipv4 === undefined) return [];
    return [
      { field, value: ipv4, from },
      { field: 'dualStack', value: 'true', from },
      { field: `${field}V6`, value: ipv6, from },
    ];
  });
  return { settings, skipped };
}

/**
 * Keeps the IPv6 settings that make a valid spec, and reports the others.
 * @param all at most one setting for each field
 */
export function filterIpv6Settings(all: readonly ImportedSetting[], nodeCount: number): Outcome {
  const valueOf = (field: ClusterField): string | undefined => all.find((one) => one.field === field)?.value;
  const cni = networkChoices.find(({ id }) => id === valueOf('cni'));
  const whyOff = ((): SkipReason | undefined => {
    if (valueOf('dualStack') !== 'true') return 'inactive';
    if (valueOf('ipv4Stack') === 'false') return 'ipv6-only';
    return cni === undefined || cni.dualStack ? undefined : 'dual-stack-cni';
  })();
  // each node takes a /64
  const pods = parseCidr(valueOf('podSubnetV6'), 48, 64 - Math.ceil(Math.log2(Math.max(1, nodeCount))));
  const services = parseCidr(valueOf('serviceSubnetV6'), 108, 124);
  const skipped: SkippedItem[] = [];
  const settings = all.flatMap((setting): ImportedSetting[] => {
    const skip = (reason: SkipReason): [] => {
      skipped.push(skippedItem('setting', setting.from, reason));
      return [];
    };
    const accept = (value: string | undefined, otherwise: SkipReason) =>
      value === undefined ? skip(otherwise) : [{ ...setting, value }];
    switch (setting.field) {
      case 'ipv4Stack':
        return setting.value === 'false' ? skip('ipv6-only') : [];
      case 'dualStack':
        if (setting.value === 'false') return [];
        return whyOff === undefined ? [setting] : skip(whyOff);
      case 'podSubnetV6':
        return whyOff === undefined ? accept(pods, 'ipv6-pod-cidr') : skip(whyOff);
      case 'serviceSubnetV6':
        if (whyOff !== undefined) return skip(whyOff);
        return pods && services && overlaps(pods, services) ? skip('ipv6-overlap') : accept(services, 'ipv6-service-cidr');
      case 'addressPool': {
        if (whyOff === undefined || !isIpv6Family(setting.value)) return [setting];
        skip('ipv6-pool');
        const ipv4 = setting.value.split(/\s*,\s*/).filter((range) => !isIpv6Family(range));
        return ipv4.length === 0 ? [] : [{ ...setting, value: ipv4.join(', ') }];
      }
      default:
        return [setting];
    }
  });
  return { settings, skipped };
}

/** The canonical form of an IPv6 CIDR; undefined if it is invalid, or its prefix length is out of range. */
function parseCidr(text: string | undefined, shortest: number, longest: number): string | undefined {
  const { data: cidr } = cidrV6.safeParse(text);
  const prefix = Number(cidr?.split('/')[1]);
  return prefix >= shortest && prefix <= longest ? cidr : undefined;
}

/** The canonical form of a node's IPv6 address, without brackets and prefix length; undefined if a node cannot use it. */
export const parseNodeIpv6 = (text: string): string | undefined =>
  addressV6.safeParse(normalizeInput(text).replace(/^\[(.*)\]$|\/\d{1,3}$/, '$1')).data;
