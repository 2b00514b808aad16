import type * as all from './kinds.ts';
import type { ResourceKind } from './resource-kind.ts';

export type KindName = keyof typeof all;
type Wanted<K extends KindName> = (typeof all)[K] extends ResourceKind<infer R> ? R : never;

/** A small declarative thing on a host: observed, compared, applied, verified (electron/engine/resources). */
export type Resource = { [K in KindName]: Wanted<K> }[KindName];

/** The resources of these kinds, in a form that lets the compiler match a resource with its kind. */
export type ResourceOf<K extends KindName> = { [P in K]: Wanted<P> & { readonly kind: P } }[K];
