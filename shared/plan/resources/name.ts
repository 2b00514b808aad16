import type { Resource } from './resource.ts';
import { kindOf } from './kind-of.ts';

/** The short name of a resource, for events and problems: `file /etc/hosts`. */
export function nameOf(resource: Resource): string {
  const { called = resource.kind, about } = kindOf(resource);
  return about ? `${called} ${about(resource)}` : called;
}

/** Formats a resource as one line of a printed plan. */
export const lineOf = (resource: Resource): string => kindOf(resource).line?.(resource) ?? nameOf(resource);
