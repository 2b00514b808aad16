import type { z } from 'zod';
import { type Mutability, collectSettings } from '../model/setting.ts';
import { clusterSpec, nodeSpec, type SettingPath } from '../spec/cluster-spec.ts';
import type { Difference } from './spec-differences.ts';
import { endpointHostsKey } from '../spec/endpoint-hosts.ts';

/** The path, in the spec or in a node, of a setting that `barque apply` can change on an existing cluster. */
export type MutableSetting = SettingPath;

/**
 * How a change to a setting is handled on an existing cluster: the steps of the named setting apply it, it takes effect when the
 * node rejoins, or the setting's `Mutability` rule excludes it from `barque apply`.
 */
export type ChangePolicy = MutableSetting | 'rejoin' | Extract<Mutability, 'operators-own' | 'not-yet' | 'never'>;

/** The mutability rules declared in a schema, by path. */
const collectRules = (schema: z.ZodType): ReadonlyMap<string, Mutability> =>
  new Map(
    collectSettings(schema).flatMap(({ path, mutability, nestedMutability = {} }) => [
      ...(mutability === undefined ? [] : [[path, mutability] as const]),
      ...Object.entries(nestedMutability).map(([key, rule]) => [`${path}.${key}`, rule] as const),
    ]),
  );
const [clusterRules, nodeRules] = [collectRules(clusterSpec), collectRules(nodeSpec)];
const findRule = (path: string): Mutability | undefined => clusterRules.get(path) ?? nodeRules.get(path);

export function isMutableSetting(path: string): path is MutableSetting {
  const mutability = findRule(path);
  // applied by dedicated steps (`reconfigure`), by the regular deployment steps (`deploy`), or through the API alone (`api`)
  return mutability === 'reconfigure' || mutability === 'deploy' || mutability === 'api';
}

/** All settings that an apply can change, in the order of the schema. */
export const mutableSettings: readonly MutableSetting[] = [...clusterRules.keys(), ...nodeRules.keys()].filter(isMutableSetting);

/** Whether the regular deployment steps apply a setting, so that it can also be changed while the cluster is unfinished. */
export const isAppliedByDeployment = (setting: MutableSetting): boolean => findRule(setting) === 'deploy';

/**
 * Whether changing a setting needs all nodes online. The list of endpoint hosts (dedicated load balancers) is exempt: if all of
 * those hosts fail, no worker is Ready until they are replaced.
 */
export const needsNodes = (setting: MutableSetting): boolean => findRule(setting) !== 'api' && setting !== endpointHostsKey;

/** Finds the rule with the longest matching path. A change without a rule is refused. */
export function findChangePolicy({ path, node }: Pick<Difference, 'path' | 'node'>): ChangePolicy {
  const keys = (node === undefined ? path : path.slice(`nodes.${node}.`.length)).split('.');
  for (let length = keys.length; length > 0; length--) {
    const prefix = keys.slice(0, length).join('.');
    const mutability = (node === undefined ? clusterRules : nodeRules).get(prefix);
    if (mutability === undefined) continue;
    // `operators-own`: no existing node depends on it; `not-yet`: this version cannot change it; `never`: immutable
    if (mutability === 'operators-own' || mutability === 'not-yet' || mutability === 'never') return mutability;
    // `{ with }` names the setting whose steps apply this one
    const applied = typeof mutability === 'object' ? mutability.with : prefix;
    if (!isMutableSetting(applied)) throw new Error(`the rule for ${prefix} refers to immutable setting ${applied}`);
    return applied;
  }
  return node === undefined ? 'not-yet' : 'rejoin';
}
