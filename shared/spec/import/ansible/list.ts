import type { DocumentFormat } from '../format.ts';
import { limits } from '../../../model/limits.ts';
import { Inventory } from '../inventory.ts';
import { left } from '../left.ts';
import { entriesOf, isMap, listOf, textOf, under } from '../yaml.ts';
import { hostsOfInventory } from './hosts.ts';
import { unknownIn } from './yaml.ts';

/**
 * The output of `ansible-inventory --list` and of inventory scripts: groups with lists of hosts, and the variables of hosts
 * apart.
 */
export const ansibleList: DocumentFormat = {
  kind: 'ansible',
  recognises: (document) => isMap(under(document, '_meta', 'hostvars')),
  read: (document) => {
    const inventory = new Inventory();
    const notes = entriesOf(under(document, '_meta'))
      .filter(([key]) => key !== 'hostvars')
      .map(([key]) => left('setting', `_meta.${key}`, 'unused'));
    const variables = new Map(entriesOf(under(document, '_meta', 'hostvars')));
    const add = (host: string) => {
      if (!inventory.full && !inventory.hosts.has(host)) inventory.host(host, host, 'all', entriesOf(variables.get(host)));
    };
    for (const [name, inside] of entriesOf(document).filter(([group]) => group !== '_meta')) {
      const group = inventory.group(name);
      if (!Array.isArray(inside)) notes.push(...unknownIn(inside, name));
      // a group may be just a list of hosts
      const hosts = listOf(Array.isArray(inside) ? inside : under(inside, 'hosts')).flatMap((host) => textOf(host) ?? []);
      for (const host of hosts.slice(0, limits.nodes + 1)) {
        group.hosts.add(host);
        add(host);
      }
      for (const child of listOf(under(inside, 'children'))) group.children.add(textOf(child) ?? '');
      for (const [key, value] of entriesOf(under(inside, 'vars'))) group.variables.set(key, value);
    }
    variables.forEach((_, host) => add(host));
    const read = hostsOfInventory(inventory);
    return { ...read, left: [...notes, ...read.left] };
  },
};
