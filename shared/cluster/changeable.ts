import type { z } from 'zod';
import { type Later, settingsOf } from '../model/setting.ts';
import { clusterSpec, nodeSpec, type SettingPath } from '../spec/cluster-spec.ts';
import type { Difference } from './spec-differences.ts';
import { endpointHostsKey } from '../spec/endpoint-hosts.ts';

/** A setting that an apply can change on an existing cluster, by its path in the spec or in a node. Each has its own steps. */
export type Followed = SettingPath;

/**
 * What happens to a setting that is changed when the cluster may already have data: an apply changes it as the setting that is named, a
 * node gets another value only when it joins (`rejoin`), or as `Later` says.
 */
export type Changeable = Followed | 'rejoin' | Extract<Later, 'operators-own' | 'not-yet' | 'never'>;

/** What the entries of a schema say about later changes, by path. */
const rulesOf = (schema: z.ZodType): ReadonlyMap<string, Later> =>
  new Map(
    settingsOf(schema).flatMap(({ path, later, laterInside = {} }) => [
      ...(later === undefined ? [] : [[path, later] as const]),
      ...Object.entries(laterInside).map(([key, inside]) => [`${path}.${key}`, inside] as const),
    ]),
  );
const [clusterRules, nodeRules] = [rulesOf(clusterSpec), rulesOf(nodeSpec)];
const ruleOf = (path: string): Later | undefined => clusterRules.get(path) ?? nodeRules.get(path);

export function isFollowed(path: string): path is Followed {
  const later = ruleOf(path);
  return later === 'reconfigure' || later === 'deploy' || later === 'api';
}

/** All settings that an apply can change, in the order of the schema. */
export const followed: readonly Followed[] = [...clusterRules.keys(), ...nodeRules.keys()].filter(isFollowed);

/** Whether the steps of a deployment apply it, so that it can also be changed while the cluster is not finished. */
export const isDeployed = (setting: Followed): boolean => ruleOf(setting) === 'deploy';

/** Whether the nodes must be online for it. With all endpoint hosts lost no worker is Ready, until there are new ones. */
export const needsNodes = (setting: Followed): boolean => ruleOf(setting) !== 'api' && setting !== endpointHostsKey;

/** The rule with the longest matching path counts. Without one a change is refused. */
export function changeableOf({ path, node }: Pick<Difference, 'path' | 'node'>): Changeable {
  const keys = (node === undefined ? path : path.slice(`nodes.${node}.`.length)).split('.');
  for (let length = keys.length; length > 0; length--) {
    const start = keys.slice(0, length).join('.');
    const later = (node === undefined ? clusterRules : nodeRules).get(start);
    if (later === undefined) continue;
    if (later === 'operators-own' || later === 'not-yet' || later === 'never') return later;
    const applied = typeof later === 'object' ? later.with : start;
    if (!isFollowed(applied)) throw new Error(`${start} is applied with ${applied}, which no apply changes`);
    return applied;
  }
  return node === undefined ? 'not-yet' : 'rejoin';
}
