import { networkCidr, toNumber } from '../../model/cidr.ts';
import { limits } from '../../model/limits.ts';
import { splitTextLines, withPlainSpaces } from '../../model/text/pasted.ts';
import { problem, type Problem } from '../../problems/problem.ts';
import type { ListFault } from './problems.ts';

/** One statement of a list. `line` is 0 for an option of the command line. */
export type AddressEntry = { readonly line: number } & (
  | { readonly kind: 'prefix'; readonly from: string; readonly to: string }
  /** `name` is a node's name in the spec, or `vip`. */
  | { readonly kind: 'named'; readonly name: string; readonly from?: string; readonly to: string }
  | { readonly kind: 'pair'; readonly from: string; readonly to: string }
  /** The node at this address is found by its host key. */
  | { readonly kind: 'plain'; readonly to: string }
);

/** Names the endpoint in a list. No node can have this name, because it is not in lower case. */
export const vipName = 'VIP';

export const listProblem = (line: number, fault: ListFault, found = ''): Problem =>
  problem('move.list', { line, fault, found: found.slice(0, 60) });

/** More problems than this would only repeat the same mistake. */
const maxProblems = 10;

const separators = /-+>|[\s,;|=>→⇒➔、"'“”‘’`()[\]{}*]+|:(?!\d{1,5}(?![\d.]))/;
/** Also matches invalid addresses, so that a mistyped one is reported and not ignored. */
const addressLike = /\d\.[\da-z]*\.[\da-z]*\.|\.\d+\.\d/i;
const rowNumber = /^(\d{1,4}\.?|-+)$/;

/**
 * Reads the new addresses of a cluster from a text: on each line `NAME NEW`, `OLD NEW`, `NAME OLD NEW`, `OLD/24 NEW/24`, or
 * addresses alone. Other words, and lines without an address or a node's name, are ignored. No problem repeats a word of the text
 * that is not an address or a name, because a pasted table may have passwords.
 * @param nodes each node's name in the spec, and its host name
 */
export function parseAddressList(
  text: string,
  nodes: readonly { readonly name: string; readonly hostname: string }[],
): { readonly entries: AddressEntry[]; readonly problems: Problem[] } {
  if (text.length > limits.listCharacters) return { entries: [], problems: [listProblem(0, 'too-long')] };
  const names = new Map([
    ...['vip', 'endpoint', '虚拟ip'].map((word) => [word, vipName] as const),
    ...nodes.map(({ name, hostname }) => [hostname, name] as const),
    ...nodes.map(({ name }) => [name, name] as const),
  ]);
  const lines = splitTextLines(withPlainSpaces(text).normalize('NFKC').replaceAll('。', '.'));
  const results = lines.flatMap((line, index) => parseLine(line, index + 1, names));
  const entries = results.filter((result) => 'kind' in result);
  const problems = results.filter((result) => 'code' in result).slice(0, maxProblems);
  const isUnread = results.length === 0 && lines.some((line) => line.trim() !== '');
  return { entries, problems: isUnread ? [listProblem(0, 'empty')] : problems };
}

function parseLine(text: string, line: number, names: ReadonlyMap<string, string>): (AddressEntry | Problem)[] {
  const words = text
    .replace(/(^|\s)(#|\/\/)(\s.*|\D.*|$)|^\s*#.*/, '')
    .replace(/虚拟 +ip/i, 'vip')
    .split(separators)
    .filter((word) => word !== '' && !rowNumber.test(word))
    // the full stop of a sentence
    .map((word) => word.replace(/\.$/, ''));
  const findName = (word: string) => names.get(word.toLowerCase());
  const written = words.filter((word) => findName(word) === undefined && addressLike.test(word));
  const invalid = written.find(
    (word) => !/^[\d.]+(\/([12]?\d|3[0-2]))?$/.test(word) || Number.isNaN(toNumber(withoutLength(word))),
  );
  if (invalid !== undefined) return [listProblem(line, 'not-an-address', /^[\da-f.:/]+$/i.test(invalid) ? invalid : '')];
  const [name, otherName] = new Set(words.flatMap((word) => findName(word) ?? []));
  const addresses = written.map(withoutLength);
  const [first, second, third] = addresses;
  // a header may have a column "VIP"
  if (first === undefined) return name === undefined || name === vipName ? [] : [listProblem(line, 'no-address', name)];
  if (otherName !== undefined) return [listProblem(line, 'several-nodes', `${name ?? ''}, ${otherName}`)];
  const [from, to, ...more] = written;
  if (written.some(isNetwork))
    return from !== undefined && to !== undefined && more.length === 0 && isNetwork(from) && isNetwork(to)
      ? [{ line, kind: 'prefix', from, to }]
      : [listProblem(line, 'one-prefix', written.join(' '))];
  if (second !== undefined && third === undefined)
    return [{ line, from: first, to: second, ...(name === undefined ? { kind: 'pair' } : { kind: 'named', name }) }];
  if (name !== undefined)
    return second === undefined ? [{ line, kind: 'named', name, to: first }] : [listProblem(line, 'many-addresses', name)];
  return words.length > written.length
    ? [listProblem(line, 'unknown-node', first)]
    : addresses.map((address) => ({ line, kind: 'plain', to: address }));
}

/** `10.0.0.11/24` is an address, as `ip address` prints it. */
const withoutLength = (word: string): string => word.replace(/\/\d+$/, '');

const isNetwork = (word: string): boolean => /\/([12]?\d|30)$/.test(word) && networkCidr(word) === word;
