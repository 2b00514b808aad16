import { findColumn } from '../../spec/import/table/columns.ts';
import { otherAddress } from '../../spec/import/table/headers.ts';

/**
 * What a column of an address plan holds. `address` does not say whether it is old or new; `other` is an address that is not the
 * node's, such as its gateway; `text` is everything else.
 */
export type PlanColumn = 'name' | 'old' | 'new' | 'address' | 'vip' | 'other' | 'text';

const before = /(?<![a-z])(?:old|previous|former|original|before|from|source|src)(?![a-z])|[原旧源前]/;
const after = /(?<![a-z])(?:new|target|after|to|destination|dest|dst|planned)(?![a-z])|[新后]|目标|目的|规划/;
/** `现IP` is the new address beside `原IP`, and the old one beside `新IP`. */
const current = /(?<![a-z])(?:current|existing)(?![a-z])|当前|目前|现[有在用]?/g;
const address = /(?<![a-z])(?:ip|ipv4|addr|address)(?![a-z])|地址/;
const vip = /(?<![a-z])vip(?![a-z])|虚拟 ?ip|(?:virtual|floating) ip/;

/** Whether a header or a label is that of an address which Barque does not change. */
export const isOtherAddress = (label: string): boolean =>
  !vip.test(label.toLowerCase()) && (otherAddress.test(label) || /(?<![a-z])(?:gw|ntp|mac|ipv6)(?![a-z])/i.test(label));

export function classifyHeader(header: string): PlanColumn {
  const spaced = header
    .replace(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .toLowerCase()
    .replace(/^(old|new)(?=ip|addr)|[_-]/g, '$1 ');
  const words = spaced.replace(current, '');
  const [isOld, isNew] = [before.test(words), after.test(words)];
  if (vip.test(words)) return isOld ? 'other' : 'vip';
  if (isOtherAddress(words) || (/subnet|cidr|网段|子网/.test(words) && !address.test(words))) return 'other';
  const rest = words.replace(before, '').replace(after, '').trim();
  const column = findColumn(rest);
  const isAddress = address.test(words) || (rest === '' && spaced !== '') || /^(变更|迁移|修改|调整|搬迁)$/.test(rest);
  if (isAddress) return isOld === isNew ? 'address' : isOld ? 'old' : 'new';
  // `host` and `server` head names as well as addresses; both are read
  return column === 'name' || column === 'hostname' || column === 'address' ? 'name' : 'text';
}

/** Joins the words of each header in a row that is separated by spaces: `old IP new IP subnet mask`. */
export const joinHeaderWords = (words: readonly string[]): string[] =>
  words
    .join('\t')
    .replace(/(?<=^|\t)(old|new|current|previous|original|target|原|旧|新)\t(?!(?:old|new|原|旧|新))/gi, '$1 ')
    .replace(/(?<=^|\t| )(gateway|dns|bmc|ipmi|网关|ssh|node|virtual|虚拟)\t(?=ip\b|address|server)/gi, '$1 ')
    .replace(/(?<=ip)\t(?=address|地址)|(?<=subnet)\t(?=mask)/gi, ' ')
    .split('\t');
