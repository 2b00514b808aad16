import type { DocumentFormat } from '../format.ts';
import { limits } from '../../../model/limits.ts';
import { Inventory } from '../inventory.ts';
import { skippedItem, type SkippedItem } from '../skipped.ts';
import { expandRange } from '../ranges.ts';
import { parseHostRoles } from '../roles.ts';
import { mapEntries, isMap, asList, asString, getIn } from '../yaml.ts';
import { readInventoryHosts, isToolVariable, readVariableSettings } from './hosts.ts';

/** An Ansible inventory in YAML format: nested groups with `hosts`, `vars` and `children`. */
export const ansibleYaml: DocumentFormat = {
  kind: 'ansible',
  recognises: (document) =>
    mapEntries(document).some(([name, group]) =>
      [getIn(group, 'hosts'), getIn(group, 'children')].some(
        // other documents have lists of `hosts` too
        (members) => isMap(members) || (Array.isArray(members) && parseHostRoles(name) !== undefined),
      ),
    ),
  read: (document) => {
    const inventory = new Inventory();
    // limits the number of groups that are read: with YAML aliases, a small text could repeat the same groups very often
    let remainingGroups = 4 * limits.nodes;
    const skipped: SkippedItem[] = [];
    const queue = mapEntries(document).map(([name, group]) => ({ name, group, yamlPath: name }));
    for (let next = queue.shift(); next !== undefined && remainingGroups > 0; next = queue.shift(), remainingGroups--) {
      const { name, group, yamlPath } = next;
      const target = inventory.group(name);
      if (!Array.isArray(group)) skipped.push(...findUnknownGroupKeys(group, yamlPath));
      for (const [key, value] of mapEntries(getIn(group, 'vars'))) target.variables.set(key, value);
      for (const [pattern, variables] of readMembers(Array.isArray(group) ? group : getIn(group, 'hosts'), yamlPath, skipped)) {
        const expanded = expandRange(pattern, limits.nodes);
        for (const host of 'all' in expanded ? expanded.all : [pattern]) {
          if (inventory.isFull) break;
          target.hosts.add(host);
          inventory.host(host, `${yamlPath}.hosts.${pattern}`.slice(0, 120), name, mapEntries(variables));
        }
      }
      for (const [child, content] of readMembers(getIn(group, 'children'), yamlPath, skipped).slice(0, limits.nodes)) {
        target.children.add(child);
        queue.push({ name: child, group: content, yamlPath: `${yamlPath}.${child}`.slice(0, 120) });
      }
    }
    const result = readInventoryHosts(inventory);
    return { ...result, skipped: [...skipped, ...result.skipped] };
  },
};

/** The hosts or children of a group. Ansible expects a map; people also write one name, or a list of names or of maps. */
function readMembers(members: unknown, yamlPath: string, skipped: SkippedItem[]): [string, unknown][] {
  if (isMap(members)) return mapEntries(members);
  const items = typeof members === 'string' ? members.split(/[\s,]+/) : asList(members);
  return items.slice(0, limits.nodes + 1).flatMap((item): [string, unknown][] => {
    if (item === null || item === '') return [];
    if (typeof item === 'string' && !/[\s=]/.test(item)) return [[item, null]];
    const entries = mapEntries(item);
    const name = ['name', 'hostname', 'ansible_host', 'ip'].map((key) => asString(getIn(item, key))).find(Boolean);
    // `- m1:` with its variables below it, or as sibling keys
    const [[firstKey, content] = ['', ''], ...siblings] = entries;
    if (isMap(content) || (content === null && firstKey !== 'name'))
      return siblings.every(([, value]) => isMap(value) || value === null) ? entries : [[firstKey, Object.fromEntries(siblings)]];
    if (name !== undefined) return [[name, Object.fromEntries(entries.filter(([key]) => key !== 'name'))]];
    skipped.push(skippedItem('group', yamlPath, 'not-understood'));
    return [];
  });
}

/** Unknown keys of a group, such as `var` instead of `vars`. Ansible ignores them too. */
export const findUnknownGroupKeys = (group: unknown, yamlPath: string): SkippedItem[] =>
  group !== null && !isMap(group)
    ? [skippedItem('setting', yamlPath, 'unused')]
    : mapEntries(group)
        .filter(([key, value]) => value !== null && !['hosts', 'vars', 'children'].includes(key))
        .map(([key]) => skippedItem('setting', `${yamlPath}.${key}`, 'unused'));

/** A file of group_vars: only variables, at least one of them known. */
export const ansibleVariables: DocumentFormat = {
  kind: 'ansible-variables',
  recognises: (document) => mapEntries(document).some(([name]) => isToolVariable(name)),
  read: (document) => readVariableSettings(new Map(mapEntries(document))),
};
