import type { KindName, ResourceOf } from '../../../shared/plan/resources/resource.ts';
import type { Kind } from './kind.ts';
import * as all from './kinds.ts';

const kinds: { readonly [K in KindName]: Kind<ResourceOf<K>> } = all;

/** Returns the host-side implementation of a resource's kind. */
export const kindOf = <K extends KindName>(resource: ResourceOf<K>): Kind<ResourceOf<K>> => kinds[resource.kind];
