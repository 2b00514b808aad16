import type { Ipv6Facts } from '../../model/facts.ts';
import { ipv6FromNumber, isRoutableIpv6 } from '../../model/ipv6.ts';
import { oneLine, sectionLines, type Sections } from './sections.ts';

// The flags are those of the kernel's if_addr.h and ipv6_route.h.
const addressFlags = { temporary: 0x01, duplicate: 0x08, deprecated: 0x20, permanent: 0x80 } as const;
const unusable = addressFlags.temporary | addressFlags.duplicate | addressFlags.deprecated;
/** RTF_DEFAULT and RTF_ADDRCONF. Only the kernel sets them: NetworkManager and networkd handle advertisements themselves. */
const advertised = 0x5_0000;

const fromHex = (hex: string): string => ipv6FromNumber(BigInt(`0x${hex}`));

/** Parses /proc/net/if_inet6, /proc/net/ipv6_route and the NICs' sysctls. */
export function parseIpv6Facts(sections: Sections): Ipv6Facts {
  const settings = sectionLines(sections, 'ipv6-settings').map((line) => {
    const [nic = '', disabled, acceptRa, forwarding] = line.split(' ').map(oneLine);
    return { nic, isDisabled: disabled === '1', losesRoutes: acceptRa !== '2' && forwarding === '0' };
  });
  const disabled = settings.filter(({ nic, isDisabled }) => isDisabled && nic !== 'all').map(({ nic }) => nic);
  const affected = new Set(settings.filter(({ losesRoutes }) => losesRoutes).map(({ nic }) => nic));
  return {
    // `default` comes first, because the list is cut
    disabled:
      settings.length === 0 ? ['all'] : [...new Set([...disabled.filter((nic) => nic === 'default'), ...disabled])].slice(0, 64),
    addresses: parseAddresses(sections).slice(0, 256),
    advertisedRoutes: parseAdvertisedRoutes(sections)
      .filter(({ nic }) => affected.has(nic))
      .slice(0, 64),
  };
}

/** ADDRESS INDEX PREFIX SCOPE FLAGS NIC, in hexadecimal. With IPVS, kube-ipvs0 has the address of every Service. */
const parseAddresses = (sections: Sections): Ipv6Facts['addresses'] =>
  sectionLines(sections, 'ipv6-addresses').flatMap((line) => {
    const [, hex, length = '', flagsHex = '', nic = ''] =
      /^([\da-f]{32}) [\da-f]+ ([\da-f]{2}) [\da-f]{2} ([\da-f]{2,8}) +(\S{1,64})$/.exec(line) ?? [];
    if (hex === undefined || nic === 'kube-ipvs0') return [];
    const [address, prefix, flags] = [fromHex(hex), parseInt(length, 16), parseInt(flagsHex, 16)];
    return isRoutableIpv6(address) && prefix <= 128 && (flags & unusable) === 0
      ? [{ nic: oneLine(nic), address, prefix, dynamic: (flags & addressFlags.permanent) === 0 }]
      : [];
  });

/** DESTINATION PREFIX SOURCE PREFIX GATEWAY METRIC REFERENCES USES FLAGS NIC, in hexadecimal. */
const parseAdvertisedRoutes = (sections: Sections): Ipv6Facts['advertisedRoutes'] =>
  sectionLines(sections, 'ipv6-routes').flatMap((line) => {
    const [, hex, prefix = '', flags = '', nic = ''] =
      /^([\da-f]{32}) ([\da-f]{2})(?: [\da-f]{2,32}){6} ([\da-f]{8}) +(\S{1,64})$/.exec(line) ?? [];
    return hex !== undefined && (parseInt(flags, 16) & advertised) !== 0
      ? [{ nic: oneLine(nic), to: `${fromHex(hex)}/${parseInt(prefix, 16)}` }]
      : [];
  });
