import { list } from '../../../problems/define.ts';

/** Lists the first 20 names, and the total if there are more. */
export const truncatedList = (names: readonly string[], separator = ', '): string =>
  names.length > 20 ? `${list(names.slice(0, 20), separator)} … (${names.length})` : list(names, separator);
