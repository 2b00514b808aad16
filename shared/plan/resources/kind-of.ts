import * as all from './kinds.ts';
import type { ResourceKind } from './resource-kind.ts';
import type { KindName, Resource, ResourceOf } from './resource.ts';
import { releasedKindName } from './released-names.ts';

/** All kinds of plan resource (file, service, command, ...), by name. */
export const kinds: { readonly [K in KindName]: ResourceKind<ResourceOf<K>> } = all;

export const kindOf = <K extends KindName>(resource: ResourceOf<K>): ResourceKind<ResourceOf<K>> => kinds[resource.kind];

const kindsByReleasedName: ReadonlyMap<string, ResourceKind<never>> = new Map(
  Object.entries(kinds).map(([name, kind]) => [releasedKindName(name), kind]),
);
/** Looks up a kind by the name that a planned step gives it. Returns undefined if this version does not know it. */
export const findResourceKind = (name: string): ResourceKind<never> | undefined => kindsByReleasedName.get(name);

/** The short name of a resource, for events and problems: `file /etc/hosts`. */
export function nameOf(resource: Resource): string {
  const { namePrefix = releasedKindName(resource.kind), subject } = kindOf(resource);
  return subject ? `${namePrefix} ${subject(resource)}` : namePrefix;
}

/** Formats a resource as one line of a printed plan. */
export const formatResource = (resource: Resource): string => kindOf(resource).format?.(resource) ?? nameOf(resource);
