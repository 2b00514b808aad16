import { normalizeInput } from '../../draft/normalize.ts';

/** Whether a cell of an imported host table begins with an IPv4 address, maybe after a user, or has one beside an IPv6 address. */
export const looksLikeAddress = (cell: string): boolean =>
  /^([^\s@]+@)?\d{1,3}(\.\d{1,3}){2}\.[\d[][^\s\p{L}(,;]*(?:$|[\s(]|[,;]\s*(?:$|\d+\.|[\da-f]*:))/iu.test(normalizeInput(cell)) ||
  (cell.includes(':') && parseAddressList(cell).ipv4.length > 0);

/** Splits an annotated address: `root@10.0.0.11:2222`, `10.0.0.11/24`, `10.0.0.11 (management)`. */
export function splitAddressCell(cell: string) {
  const pattern = /^(?:([^\s@]+)@)?(\d{1,3}(?:\.\d{1,3}){3})(?::(\d{1,5}))?(?:\/\d{1,2})?\s*(?:\([^()]*\))?$/;
  const [, user, address, port] = pattern.exec(normalizeInput(cell)) ?? [];
  return address === undefined ? undefined : { user, address, port };
}

/** The addresses in a cell that lists several of them; empty for any other cell. */
export function parseAddressList(cell: string): { readonly ipv4: readonly string[]; readonly ipv6: readonly string[] } {
  const text = normalizeInput(cell);
  // without IPv6, `10.0.0.11/12` may be short for two addresses
  const all = (/:.*:/.test(text) ? text.replace(/\/\d{1,3}(?![\w.:])/g, '') : text)
    .split(/[\s,;/|]+/)
    .filter((one) => one !== '');
  const ipv4 = all.filter((one) => /^\d{1,3}(\.\d{1,3}){3}$/.test(one));
  const ipv6 = all.filter((one) => /^(?=.*:.*:)[\da-f:]+(%\w+)?$/i.test(one));
  return all.length > 1 && ipv4.length + ipv6.length === all.length ? { ipv4, ipv6 } : { ipv4: [], ipv6: [] };
}

/** Whether a text is an IPv6 address, maybe in brackets or with a prefix length. A MAC address is not. */
export const isIpv6 = (text: string): boolean =>
  /^\[?(?=[\da-f:]*::|(?:[\da-f]{1,4}:){7})[\da-f:.]{3,45}(?:%\w+)?(?:\](?::\d+)?|\/\d+)?$/i.test(text);
