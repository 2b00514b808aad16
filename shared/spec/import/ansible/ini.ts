import { problem, type Problem } from '../../../problems/problem.ts';
import type { FormatResult, TextFormat } from '../format.ts';
import { limits } from '../../../model/limits.ts';
import { Inventory } from '../inventory.ts';
import { skippedItem, type SkippedItem } from '../skipped.ts';
import { expandRange } from '../ranges.ts';
import { parseNodeRoles } from '../roles.ts';
import { isIpv6 } from '../table/address.ts';
import { readInventoryHosts } from './hosts.ts';

const header = /^\[([^\]:\s]+)\s*(:\s*(\w+))?\s*\]\s*([#;].*)?$/;

/** An Ansible inventory in INI format: hosts in groups, `:vars` and `:children`, ranges, variables after each host. */
export const ansibleIni: TextFormat = {
  kind: 'ansible',
  recognises: (text) =>
    /\sansible_\w+=/.test(text) || (text.split(/\r\n?|\n/).some((line) => header.test(line.trim())) && !isTable(text)),
  read: (text) => {
    const inventory = new Inventory();
    const skipped: SkippedItem[] = [];
    const problems: Problem[] = [];
    let section = { group: 'ungrouped', kind: 'hosts' };
    for (const [i, raw] of text.split(/\r\n?|\n/).entries()) {
      const line = raw.trim();
      if (line === '' || /^[#;]/.test(line)) continue;
      const [, group, , kind = 'hosts'] = header.exec(line) ?? [];
      if (group !== undefined) {
        section = { group, kind };
        inventory.group(group);
      } else if (section.kind === 'children') inventory.group(section.group).children.add(splitWords(line)[0] ?? '');
      else if (section.kind === 'hosts') addHosts(inventory, section.group, line, String(i + 1), skipped, problems);
      else {
        const [, name = '', value = ''] = /^([^=\s]+)\s*=\s*(.*)$/.exec(line) ?? [];
        if (name !== '' && section.kind === 'vars') inventory.group(section.group).variables.set(name, unquote(value));
        else skipped.push(skippedItem('line', String(i + 1), 'not-understood'));
      }
    }
    const result: FormatResult = readInventoryHosts(inventory);
    return { ...result, skipped: [...skipped, ...result.skipped], problems: [...problems, ...result.problems] };
  },
};

/**
 * Whether the text is a plain host table: rows such as `192.0.2.11 root secret` below `[master]` and `[node]`. A text with other
 * groups, or with a host in several groups, is an Ansible inventory.
 */
function isTable(text: string): boolean {
  const groups = [...text.matchAll(/^[ \t]*\[([^\]\r\n]+)\]/gm)].map(([, group = '']) => parseNodeRoles(group));
  const addresses = [...text.matchAll(/^[ \t]*([\d.]+)(?=\s|$)/gm)].map(([, address]) => address);
  return (
    groups.every((roles) => roles === 'master' || roles === 'worker' || roles === 'etcd') &&
    new Set(addresses).size === addresses.length &&
    /^[ \t]*[\d.]+(?:[ \t]+[^\s=#;]+){2,}[ \t]*$/m.test(text)
  );
}

function addHosts(
  inventory: Inventory,
  group: string,
  line: string,
  at: string,
  skipped: SkippedItem[],
  problems: Problem[],
): void {
  const [pattern = '', ...settings] = splitWords(line);
  // skip prose, and settings from another program's INI file
  if (
    /=/.test(pattern) ||
    settings[0] === '=' ||
    (!/^[\d.]+$/.test(pattern) && settings.length > 2 && !settings.some((word) => word.includes('=')))
  ) {
    skipped.push(skippedItem('line', at, 'not-understood'));
    return;
  }
  const [, host = pattern, port] =
    (isIpv6(pattern) ? /^\[(.*)\]:(\d+)$/ : /^(.*?[^:[\d]|.*\]|[\d.]+):(\d+)$/).exec(pattern) ?? [];
  const expanded = isIpv6(host) ? { all: [host] } : expandRange(host, limits.nodes);
  if ('error' in expanded) {
    problems.push(problem('import.range', { at, found: host.slice(0, 80), why: expanded.error, limit: limits.nodes }));
    return;
  }
  const variables = settings
    .map((setting) => /^([^=]+)=(.*)$/s.exec(setting))
    .map((pair) => [pair?.[1] ?? '', pair?.[2] ?? ''] as const);
  if (variables.some(([name]) => name === '')) skipped.push(skippedItem('line', at, 'not-understood'));
  const hostVariables = [
    ...(port === undefined ? [] : [['ansible_port', port] as const]),
    ...variables.filter(([name]) => name !== ''),
  ];
  for (const name of expanded.all) {
    if (inventory.isFull) return;
    inventory.group(group).hosts.add(name);
    inventory.host(name, at, group, hostVariables);
  }
}

/** Splits a line into words like a shell; ` #` begins a comment. */
function splitWords(line: string): string[] {
  const result: string[] = [];
  let word: string | undefined;
  let quote = '';
  for (let i = 0; i < line.length; i++) {
    const c = line[i] ?? '';
    if (quote !== '' && c === quote) quote = '';
    else if (quote !== '"' && quote !== '') word = (word ?? '') + c;
    else if (c === '\\' && i + 1 < line.length) word = (word ?? '') + (line[++i] ?? '');
    else if (quote !== '') word = (word ?? '') + c;
    else if (c === '"' || c === "'") {
      quote = c;
      word ??= '';
    } else if (/\s/.test(c)) {
      if (word !== undefined) result.push(word);
      word = undefined;
    } else if (c === '#' && word === undefined) return result;
    else word = (word ?? '') + c;
  }
  if (word !== undefined) result.push(word);
  return result;
}

/** The value of a variable without its quotes, and without a comment after it. */
const unquote = (value: string): string =>
  /^(['"])(.*?)\1\s*(?:#.*)?$/.exec(value.trim())?.[2] ?? value.trim().replace(/\s+#.*$/, '');
