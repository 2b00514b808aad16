import type { TextFormat } from './format.ts';
import { limits } from '../../model/limits.ts';
import { optionalLogin, type ImportedBastion, type ImportedHost } from './found.ts';
import { skippedItem, type SkippedItem } from './skipped.ts';
import { parseProxyJump, parseProxyCommand } from './proxy.ts';

interface Block {
  readonly lineNumber: string;
  readonly patterns: readonly string[];
  readonly options: Map<string, string>;
}

/** The options for address and login; other options are listed as not used. */
const supportedOptions = new Set(['hostname', 'user', 'port', 'identityfile', 'proxyjump', 'proxycommand']);
const isPattern = (name: string): boolean => /[*?!]/.test(name);

/** The configuration of OpenSSH's client: blocks for hosts, and patterns whose options apply to all matching hosts. */
export const sshConfig: TextFormat = {
  kind: 'ssh-config',
  recognises: (text) =>
    /^\s*Host(\s+|\s*=\s*)\S/im.test(text) && /^\s*(HostName|User|Port|IdentityFile|Proxy\w+)(\s+|\s*=\s*)\S/im.test(text),
  read: (text) => {
    const skipped: SkippedItem[] = [];
    const blocks = parseBlocks(text, skipped);
    const names = [...new Set(blocks.flatMap((block) => hostNames(block, skipped)))].slice(0, limits.nodes + 1);
    const blocksFor = indexBlocks(blocks);
    const hostsByName = new Map(names.map((name) => [name, resolveHost(name, blocksFor(name))] as const));
    const patternBlocks = blocks.filter(({ patterns }) => patterns.some(isPattern)).slice(0, limits.nodes);
    // a wildcard block may route unlisted hosts through a jump host that has a Host block of its own
    const patternJumpHosts = patternBlocks.flatMap(({ options }) => parseJumpHost((key) => options.get(key)) ?? []);
    const jumps = [
      ...[...hostsByName.values()].flatMap(({ jump }) => jump ?? []),
      ...patternJumpHosts.filter(({ address }) => names.length === 0 || findHost(address, blocksFor(address)) !== undefined),
    ];
    const jumpHostLines = new Set(jumps.map(({ address }) => findHost(address, blocksFor(address))?.host.at));
    const nodes = [...hostsByName].filter(([, { host }]) => !jumpHostLines.has(host.at));
    // a pattern's jump host does not apply to listed hosts that connect directly
    const isForNodes = (jump: ImportedBastion) => nodes.length === 0 || !patternJumpHosts.includes(jump);
    const bastions = jumps.filter(isForNodes).map((jump): ImportedBastion => {
      const listed = findHost(jump.address, blocksFor(jump.address))?.host;
      return listed === undefined
        ? jump
        : { ...jump, address: listed.address ?? '', port: jump.port ?? listed.port, login: jump.login ?? listed.login };
    });
    const direct = jumps.some(isForNodes) ? nodes.filter(([, { jump }]) => jump === undefined) : [];
    // report wildcard patterns as skipped, except those that supplied options to a node
    const unlisted = patternBlocks
      .flatMap(({ patterns }) => patterns.filter((name) => isPattern(name) && !/^(!|\*$)/.test(name)))
      .filter((pattern) => !nodes.some(([name]) => matches(name, [pattern])));
    return {
      hosts: nodes.map(([, { host }]) => host),
      bastions: [...new Map(bastions.map((one) => [one.address, one])).values()],
      skipped: [
        ...skipped,
        ...direct.map(([name]) => skippedItem('host', name, 'direct')),
        ...unlisted.map((pattern) => skippedItem('host', pattern, 'pattern')),
      ],
      problems: [],
    };
  },
};

/** The hosts of a block. Several names with one address are one host. */
function hostNames({ patterns, options }: Block, skipped: SkippedItem[]): string[] {
  const names = patterns.filter((name) => !isPattern(name));
  const address = options.get('hostname');
  if (address === undefined || address.includes('%h')) return names;
  skipped.push(...names.slice(1).map((name) => skippedItem('host', name, 'alias')));
  return names.slice(0, 1);
}

/** As in OpenSSH, a comment begins with a `#` at the start of a word, outside of quotes. */
const withoutComment = (text: string): string => text.replace(/("[^"]*")|(?:^|\s)#.*/g, '$1');

function parseBlocks(text: string, skipped: SkippedItem[]): Block[] {
  const blocks: Block[] = [{ lineNumber: '1', patterns: ['*'], options: new Map() }];
  let isInMatchBlock = false;
  for (const [i, raw] of text.split(/\r\n?|\n/).entries()) {
    const [, keyword = '', rawValue = ''] = /^\s*([A-Za-z]+)(?:\s*=|\s)(.*)$/.exec(raw) ?? [];
    const name = keyword.toLowerCase();
    // ProxyCommand goes to the shell verbatim, including any `#`
    const value = (name === 'proxycommand' ? rawValue : withoutComment(rawValue)).trim();
    const block = blocks.at(-1);
    if (raw.trim() === '' || raw.trim().startsWith('#')) continue;
    isInMatchBlock = name === 'match' || (isInMatchBlock && name !== 'host');
    if (name === 'host')
      blocks.push({ lineNumber: String(i + 1), patterns: value.replaceAll('"', '').split(/[\s,]+/), options: new Map() });
    else if (keyword === '') skipped.push(skippedItem('line', String(i + 1), 'not-understood'));
    else if (isInMatchBlock || !supportedOptions.has(name)) skipped.push(skippedItem('setting', keyword, 'unused'));
    else if (block && !block.options.has(name)) block.options.set(name, value.replace(/^"(.*)"$/, '$1'));
  }
  return blocks;
}

function resolveHost(name: string, blocks: readonly Block[]): { host: ImportedHost; jump: ImportedBastion | undefined } {
  const matching = blocks.filter(({ patterns }) => matches(name, patterns));
  // for each option, the first matching block counts
  const option = (key: string): string | undefined => matching.find(({ options }) => options.has(key))?.options.get(key);
  const lineNumber = blocks.find(({ patterns }) => patterns.includes(name))?.lineNumber ?? '1';
  return {
    host: {
      name,
      address: (option('hostname') ?? name).replaceAll('%h', name),
      port: option('port') ?? '',
      at: lineNumber,
      ...optionalLogin({ user: option('user'), keyFile: option('identityfile') }),
    },
    jump: parseJumpHost(option),
  };
}

/** Finds the blocks that may match a name, in their order: comparing thousands of names with all blocks takes a minute. */
function indexBlocks(blocks: readonly Block[]): (name: string) => Block[] {
  const byName = new Map<string, Block[]>();
  for (const block of blocks)
    for (const key of new Set(block.patterns.map((one) => (isPattern(one) ? '*' : one.toLowerCase()))))
      if (byName.get(key)?.push(block) === undefined) byName.set(key, [block]);
  const position = new Map(blocks.map((block, index) => [block, index]));
  return (name) =>
    [name.toLowerCase(), '*']
      .flatMap((key) => byName.get(key) ?? [])
      .sort((a, b) => (position.get(a) ?? 0) - (position.get(b) ?? 0));
}

/** The jump host that these options name. */
function parseJumpHost(option: (key: string) => string | undefined): ImportedBastion | undefined {
  const jump = option('proxyjump');
  return jump === undefined ? parseProxyCommand(option('proxycommand') ?? '') : parseProxyJump(jump);
}

/** Resolves a host that a Host line lists literally; undefined if only wildcards match the name. */
const findHost = (name: string, blocks: readonly Block[]) =>
  blocks.some(({ patterns }) => patterns.includes(name)) ? resolveHost(name, blocks) : undefined;

/** Whether a list of patterns matches a name; a pattern with `!` excludes it. */
function matches(name: string, patterns: readonly string[]): boolean {
  const matchesPattern = (pattern: string) =>
    new RegExp(
      `^${pattern
        .replace(/[.+^${}()|[\]\\]/g, '\\$&')
        .replaceAll('*', '.*')
        .replaceAll('?', '.')}$`,
      'i',
    ).test(name);
  return (
    patterns.some((pattern) => !pattern.startsWith('!') && matchesPattern(pattern)) &&
    !patterns.some((pattern) => pattern.startsWith('!') && matchesPattern(pattern.slice(1)))
  );
}
