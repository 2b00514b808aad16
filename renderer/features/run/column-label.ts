import type { Language } from '../../../shared/model/language.ts';
import type { Column } from '../../../shared/operations/run/grid.ts';

/** The full name of a column of the matrix. */
export const columnLabel = (column: Column | undefined, language: Language): string =>
  [column?.label[language], column?.version].filter((part) => part !== undefined).join(' ');
