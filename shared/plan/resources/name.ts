import type { Resource } from './resource.ts';
import { kindOf } from './kind-of.ts';

/** A resource in two words, for events and problems: `file /etc/hosts`. */
export function nameOf(resource: Resource): string {
  const { called = resource.kind, about } = kindOf(resource);
  return about ? `${called} ${about(resource)}` : called;
}

/** A resource in a line of a printed plan: its kind and what it is about. */
export const lineOf = (resource: Resource): string => kindOf(resource).line?.(resource) ?? nameOf(resource);
