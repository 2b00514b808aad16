import type { DocumentFormat } from '../format.ts';
import { limits } from '../../../model/limits.ts';
import { Inventory } from '../inventory.ts';
import { left } from '../left.ts';
import { entriesOf, isMap, listOf, textOf, under } from '../yaml.ts';
import { hostsOfInventory } from './hosts.ts';
import { unknownIn } from './yaml.ts';

/**
 * The output of `ansible-inventory --list` and of inventory scripts: groups with lists of hosts, and host variables in `_meta`.
 */
export const ansibleList: DocumentFormat = {
  kind: 'ansible',
  recognises: (document) => isMap(under(document, '_meta', 'hostvars')),
  read: (document) => {
    const inventory = new Inventory();
    const skipped = entriesOf(under(document, '_meta'))
      .filter(([key]) => key !== 'hostvars')
      .map(([key]) => left('setting', `_meta.${key}`, 'unused'));
    const variables = new Map(entriesOf(under(document, '_meta', 'hostvars')));
    const add = (host: string) => {
      if (!inventory.full && !inventory.hosts.has(host)) inventory.host(host, host, 'all', entriesOf(variables.get(host)));
    };
    for (const [name, content] of entriesOf(document).filter(([group]) => group !== '_meta')) {
      const group = inventory.group(name);
      if (!Array.isArray(content)) skipped.push(...unknownIn(content, name));
      // a group may be just a list of hosts
      const hosts = listOf(Array.isArray(content) ? content : under(content, 'hosts')).flatMap((host) => textOf(host) ?? []);
      for (const host of hosts.slice(0, limits.nodes + 1)) {
        group.hosts.add(host);
        add(host);
      }
      for (const child of listOf(under(content, 'children'))) group.children.add(textOf(child) ?? '');
      for (const [key, value] of entriesOf(under(content, 'vars'))) group.variables.set(key, value);
    }
    variables.forEach((_, host) => add(host));
    const result = hostsOfInventory(inventory);
    return { ...result, left: [...skipped, ...result.left] };
  },
};
