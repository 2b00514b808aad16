import { plain } from '../../../shared/spec/draft/lists.ts';

const shape = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

/** The cluster's name from typed text, with any input method; undefined if it is invalid. */
export function clusterName(typed: string): string | undefined {
  const name = plain(typed).toLowerCase();
  return shape.test(name) ? name : undefined;
}
