import type * as all from './kinds.ts';
import type { ResourceKind } from './resource-kind.ts';

export type KindName = keyof typeof all;
type DesiredState<K extends KindName> = (typeof all)[K] extends ResourceKind<infer R> ? R : never;

/** A piece of desired state on a host. It is observed, diffed, applied and verified in electron/engine/resources. */
export type Resource = { [K in KindName]: DesiredState<K> }[KindName];

/** The resources of these kinds, in a form that lets the compiler match a resource with its kind. */
export type ResourceOf<K extends KindName> = { [P in K]: DesiredState<P> & { readonly kind: P } }[K];
