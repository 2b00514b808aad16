import type { DocumentFormat } from '../format.ts';
import { limits } from '../../../model/limits.ts';
import { Inventory } from '../inventory.ts';
import { skippedItem } from '../skipped.ts';
import { mapEntries, isMap, asList, asString, getIn } from '../yaml.ts';
import { readInventoryHosts } from './hosts.ts';
import { findUnknownGroupKeys } from './yaml.ts';

/**
 * The output of `ansible-inventory --list` and of inventory scripts: groups with lists of hosts, and host variables in `_meta`.
 */
export const ansibleList: DocumentFormat = {
  kind: 'ansible',
  recognises: (document) => isMap(getIn(document, '_meta', 'hostvars')),
  read: (document) => {
    const inventory = new Inventory();
    const skipped = mapEntries(getIn(document, '_meta'))
      .filter(([key]) => key !== 'hostvars')
      .map(([key]) => skippedItem('setting', `_meta.${key}`, 'unused'));
    const variables = new Map(mapEntries(getIn(document, '_meta', 'hostvars')));
    const add = (host: string) => {
      if (!inventory.isFull && !inventory.hosts.has(host)) inventory.host(host, host, 'all', mapEntries(variables.get(host)));
    };
    for (const [name, content] of mapEntries(document).filter(([group]) => group !== '_meta')) {
      const group = inventory.group(name);
      if (!Array.isArray(content)) skipped.push(...findUnknownGroupKeys(content, name));
      // a group may be just a list of hosts
      const hosts = asList(Array.isArray(content) ? content : getIn(content, 'hosts')).flatMap((host) => asString(host) ?? []);
      for (const host of hosts.slice(0, limits.nodes + 1)) {
        group.hosts.add(host);
        add(host);
      }
      for (const child of asList(getIn(content, 'children'))) group.children.add(asString(child) ?? '');
      for (const [key, value] of mapEntries(getIn(content, 'vars'))) group.variables.set(key, value);
    }
    variables.forEach((_, host) => add(host));
    const result = readInventoryHosts(inventory);
    return { ...result, skipped: [...skipped, ...result.skipped] };
  },
};
