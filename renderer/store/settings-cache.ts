import { settings, type Settings } from '../../shared/contract/application.ts';

const storageKey = 'barque-settings';

/** Reads the settings cached in localStorage, for pages that cannot query the engine. */
export function readCachedSettings(): Settings {
  try {
    return settings.parse(JSON.parse(window.localStorage.getItem(storageKey) ?? '{}'));
  } catch {
    return {};
  }
}

/** Caches the settings. If localStorage is unavailable, the browser's language is used next time. */
export function cacheSettings(value: Settings): void {
  try {
    window.localStorage.setItem(storageKey, JSON.stringify(value));
  } catch {
    // the cache is optional
  }
}
