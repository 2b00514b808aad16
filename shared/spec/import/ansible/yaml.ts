import type { DocumentFormat } from '../format.ts';
import { limits } from '../../../model/limits.ts';
import { Inventory } from '../inventory.ts';
import { left, type SkippedItem } from '../left.ts';
import { expand } from '../ranges.ts';
import { nodeRolesOf } from '../roles.ts';
import { entriesOf, isMap, listOf, textOf, under } from '../yaml.ts';
import { hostsOfInventory, isToolVariable, settingsOfVariables } from './hosts.ts';

/** An Ansible inventory in YAML format: nested groups with `hosts`, `vars` and `children`. */
export const ansibleYaml: DocumentFormat = {
  kind: 'ansible',
  recognises: (document) =>
    entriesOf(document).some(([name, group]) =>
      [under(group, 'hosts'), under(group, 'children')].some(
        // other documents have lists of `hosts` too
        (members) => isMap(members) || (Array.isArray(members) && nodeRolesOf(name) !== undefined),
      ),
    ),
  read: (document) => {
    const inventory = new Inventory();
    // with aliases, a small text could repeat the same groups very often
    let budget = 4 * limits.nodes;
    const skipped: SkippedItem[] = [];
    const queue = entriesOf(document).map(([name, group]) => ({ name, group, at: name }));
    for (let next = queue.shift(); next !== undefined && budget > 0; next = queue.shift(), budget--) {
      const { name, group, at } = next;
      const target = inventory.group(name);
      if (!Array.isArray(group)) skipped.push(...unknownIn(group, at));
      for (const [key, value] of entriesOf(under(group, 'vars'))) target.variables.set(key, value);
      for (const [pattern, variables] of readMembers(Array.isArray(group) ? group : under(group, 'hosts'), at, skipped)) {
        const expanded = expand(pattern, limits.nodes);
        for (const host of 'all' in expanded ? expanded.all : [pattern]) {
          if (inventory.full) break;
          target.hosts.add(host);
          inventory.host(host, `${at}.hosts.${pattern}`.slice(0, 120), name, entriesOf(variables));
        }
      }
      for (const [child, content] of readMembers(under(group, 'children'), at, skipped).slice(0, limits.nodes)) {
        target.children.add(child);
        queue.push({ name: child, group: content, at: `${at}.${child}`.slice(0, 120) });
      }
    }
    const result = hostsOfInventory(inventory);
    return { ...result, left: [...skipped, ...result.left] };
  },
};

/** The hosts or children of a group. Ansible expects a map; people also write one name, or a list of names or of maps. */
function readMembers(members: unknown, at: string, skipped: SkippedItem[]): [string, unknown][] {
  if (isMap(members)) return entriesOf(members);
  const items = typeof members === 'string' ? members.split(/[\s,]+/) : listOf(members);
  return items.slice(0, limits.nodes + 1).flatMap((item): [string, unknown][] => {
    if (item === null || item === '') return [];
    if (typeof item === 'string' && !/[\s=]/.test(item)) return [[item, null]];
    const entries = entriesOf(item);
    const name = ['name', 'hostname', 'ansible_host', 'ip'].map((key) => textOf(under(item, key))).find(Boolean);
    // `- m1:` with its variables below it, or beside it
    const [[first, content] = ['', ''], ...siblings] = entries;
    if (isMap(content) || (content === null && first !== 'name'))
      return siblings.every(([, value]) => isMap(value) || value === null) ? entries : [[first, Object.fromEntries(siblings)]];
    if (name !== undefined) return [[name, Object.fromEntries(entries.filter(([key]) => key !== 'name'))]];
    skipped.push(left('group', at, 'not-understood'));
    return [];
  });
}

/** Unknown keys of a group, such as `var` instead of `vars`. Ansible ignores them too. */
export const unknownIn = (group: unknown, at: string): SkippedItem[] =>
  group !== null && !isMap(group)
    ? [left('setting', at, 'unused')]
    : entriesOf(group)
        .filter(([key, value]) => value !== null && !['hosts', 'vars', 'children'].includes(key))
        .map(([key]) => left('setting', `${at}.${key}`, 'unused'));

/** A file of group_vars: only variables, at least one of them known. */
export const ansibleVariables: DocumentFormat = {
  kind: 'ansible-variables',
  recognises: (document) => entriesOf(document).some(([name]) => isToolVariable(name)),
  read: (document) => settingsOfVariables(new Map(entriesOf(document))),
};
