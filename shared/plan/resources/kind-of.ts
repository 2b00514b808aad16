import * as all from './kinds.ts';
import type { ResourceKind } from './resource-kind.ts';
import type { KindName, ResourceOf } from './resource.ts';

/** All kinds, by name. */
export const kinds: { readonly [K in KindName]: ResourceKind<ResourceOf<K>> } = all;

export const kindOf = <K extends KindName>(resource: ResourceOf<K>): ResourceKind<ResourceOf<K>> => kinds[resource.kind];

const isKind = (name: string): name is KindName => Object.hasOwn(kinds, name);
/** Looks up a kind by name, for messages that need no resource. Returns undefined if this version does not know it. */
export const kindNamed = (name: string): ResourceKind<never> | undefined => (isKind(name) ? kinds[name] : undefined);
