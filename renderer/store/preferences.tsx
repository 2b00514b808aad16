import { createContext, useContext } from 'react';
import { createStore, useStore, type StoreApi } from 'zustand';
import type { Settings } from '../../shared/contract/application.ts';
import type { Language } from '../../shared/model/language.ts';

export type Theme = 'light' | 'dark';

/** The operator's settings for the window, which the engine stores. */
export interface Preferences {
  readonly language: Language;
  readonly theme: Theme;
  readonly change: (to: { readonly language: Language } | { readonly theme: Theme }) => void;
}

/**
 * The saved settings, or those of the operating system.
 * @param keep saves them after a change
 * @param later the settings from a better source, which replace `saved` when they come; what was chosen meanwhile stays
 */
export function createPreferences(
  saved: Settings,
  keep: (chosen: Settings) => void,
  later = Promise.resolve(saved),
): StoreApi<Preferences> {
  const system = {
    language: navigator.language.toLowerCase().startsWith('zh') ? ('zh' as const) : ('en' as const),
    theme: window.matchMedia('(prefers-color-scheme: dark)').matches ? ('dark' as const) : ('light' as const),
  };
  let known = saved;
  let chosen: Settings = {};
  const shown = () => ({
    language: chosen.language ?? known.language ?? system.language,
    theme: chosen.theme ?? known.theme ?? system.theme,
  });
  const store = createStore<Preferences>((set) => ({
    ...shown(),
    change: (to) => {
      chosen = { ...chosen, ...to };
      set(shown());
      // not before the others are known: they are saved together
      void settled.then(() => keep({ ...known, ...chosen }));
    },
  }));
  const settled = later.then((better) => {
    known = better;
    store.setState(shown());
  });
  return store;
}

export const PreferencesContext = createContext<StoreApi<Preferences> | undefined>(undefined);

/** The settings of the provider above. */
export function usePreferences(): Preferences {
  const store = useContext(PreferencesContext);
  if (store === undefined) throw new Error('no PreferencesContext above');
  return useStore(store);
}
