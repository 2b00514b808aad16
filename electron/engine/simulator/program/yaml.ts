import { load } from 'js-yaml';
import { memoized } from '../../util/memoized.ts';

const parsed = memoized((text): unknown => {
  try {
    return load(text);
  } catch {
    return undefined;
  }
});

/** Parses a YAML document; undefined if it is invalid. */
export const yamlOf = (text: string | undefined): unknown => parsed(text ?? '');
