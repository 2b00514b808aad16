import { load } from 'js-yaml';
import { memoized } from '../../util/memoized.ts';

const parseCached = memoized((text): unknown => {
  try {
    return load(text);
  } catch {
    return undefined;
  }
});

/** Parses a YAML document; undefined if it is invalid. */
export const parseYaml = (text: string | undefined): unknown => parseCached(text ?? '');
