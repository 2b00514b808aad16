import { catalog } from './catalog.ts';

export type ProblemCode = keyof typeof catalog;

/** The UI's build replaces this with the list itself, so that it validates problems without loading their texts. */
const codes = new Set<string>(Object.keys(catalog));

/** Whether this version of Barque knows a problem code; a journal may be from another version. */
export const isProblemCode = (code: string): code is ProblemCode => codes.has(code);

/** Every problem code of this version. */
export const problemCodes: readonly ProblemCode[] = [...codes].filter(isProblemCode);
