import { plain } from '../../../shared/spec/draft/lists.ts';

const namePattern = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

/** Normalises a typed cluster name, including full-width characters; undefined if it is invalid. */
export function clusterName(text: string): string | undefined {
  const name = plain(text).toLowerCase();
  return namePattern.test(name) ? name : undefined;
}
