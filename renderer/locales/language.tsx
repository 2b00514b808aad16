import { createContext, useContext } from 'react';
import type { Language } from '../../shared/model/language.ts';
import type { Dictionary } from './dictionary.ts';

/** The language of all components below; it can change without a reload. */
export const LanguageContext = createContext<Language>('en');

export const useLanguage = (): Language => useContext(LanguageContext);

/** The texts of a dictionary in the current language. */
export const useMessages = <T,>(texts: Dictionary<T>): T => texts[useLanguage()];
