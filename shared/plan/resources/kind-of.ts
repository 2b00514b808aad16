import * as all from './kinds.ts';
import type { ResourceKind } from './resource-kind.ts';
import type { KindName, Resource, ResourceOf } from './resource.ts';

/** All kinds of plan resource (file, service, command, ...), by name. */
export const kinds: { readonly [K in KindName]: ResourceKind<ResourceOf<K>> } = all;

export const kindOf = <K extends KindName>(resource: ResourceOf<K>): ResourceKind<ResourceOf<K>> => kinds[resource.kind];

const isKind = (name: string): name is KindName => Object.hasOwn(kinds, name);
/** Looks up a kind by name, for messages that need no resource. Returns undefined if this version does not know it. */
export const findResourceKind = (name: string): ResourceKind<never> | undefined => (isKind(name) ? kinds[name] : undefined);

/** The short name of a resource, for events and problems: `file /etc/hosts`. */
export function nameOf(resource: Resource): string {
  const { namePrefix = resource.kind, subject } = kindOf(resource);
  return subject ? `${namePrefix} ${subject(resource)}` : namePrefix;
}

/** Formats a resource as one line of a printed plan. */
export const formatResource = (resource: Resource): string => kindOf(resource).format?.(resource) ?? nameOf(resource);
