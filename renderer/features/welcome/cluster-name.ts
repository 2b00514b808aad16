import { normalizeInput } from '../../../shared/spec/draft/normalize.ts';

const namePattern = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

/** Normalises a typed cluster name, including full-width characters; undefined if it is invalid. */
export function parseClusterName(text: string): string | undefined {
  const name = normalizeInput(text).toLowerCase();
  return namePattern.test(name) ? name : undefined;
}
