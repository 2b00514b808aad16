import type { Language } from '../../shared/model/language.ts';

/** The texts of one part of the UI. Both languages must have the same keys, which the compiler checks. */
export type Dictionary<T> = Readonly<Record<Language, T>>;

/** Declares the texts of a part of the UI: strings, or functions that return strings. The English texts define the keys. */
export const dictionary = <T extends object>(texts: { readonly en: T; readonly zh: NoInfer<T> }): Dictionary<T> => texts;
