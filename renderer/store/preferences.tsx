import { createContext, useContext } from 'react';
import { createStore, useStore, type StoreApi } from 'zustand';
import type { Settings } from '../../shared/contract/application.ts';
import type { Language } from '../../shared/model/language.ts';

export type Theme = 'light' | 'dark';

/** The user's UI settings, which the engine stores. */
export interface Preferences {
  readonly language: Language;
  readonly theme: Theme;
  readonly change: (to: { readonly language: Language } | { readonly theme: Theme }) => void;
}

/**
 * Creates the preferences store from the saved settings, falling back to the operating system's.
 * @param save persists the settings after a change
 * @param loaded the engine's settings, which replace `saved` when they arrive; changes made meanwhile are kept
 */
export function createPreferences(
  saved: Settings,
  save: (overrides: Settings) => void,
  loaded = Promise.resolve(saved),
): StoreApi<Preferences> {
  const system = {
    language: navigator.language.toLowerCase().startsWith('zh') ? ('zh' as const) : ('en' as const),
    theme: window.matchMedia('(prefers-color-scheme: dark)').matches ? ('dark' as const) : ('light' as const),
  };
  let base = saved;
  let overrides: Settings = {};
  const effective = () => ({
    language: overrides.language ?? base.language ?? system.language,
    theme: overrides.theme ?? base.theme ?? system.theme,
  });
  const store = createStore<Preferences>((set) => ({
    ...effective(),
    change: (to) => {
      overrides = { ...overrides, ...to };
      set(effective());
      // wait for the engine's settings, because all are saved together
      void settingsLoaded.then(() => save({ ...base, ...overrides }));
    },
  }));
  const settingsLoaded = loaded.then((settings) => {
    base = settings;
    store.setState(effective());
  });
  return store;
}

export const PreferencesContext = createContext<StoreApi<Preferences> | undefined>(undefined);

/** Returns the preferences of the nearest provider. */
export function usePreferences(): Preferences {
  const store = useContext(PreferencesContext);
  if (store === undefined) throw new Error('usePreferences was called outside a PreferencesContext provider');
  return useStore(store);
}
