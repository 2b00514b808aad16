import '../face.css';
import { StrictMode, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import type { StoreApi } from 'zustand';
import type { Settings } from '../../shared/contract/application.ts';
import { type Connection, ConnectionContext } from '../api/connection.tsx';
import { EngineProvider, type Engine } from '../api/engine.tsx';
import { App } from '../shell/app.tsx';
import { NoAccess } from '../shell/no-access.tsx';
import { Themed } from '../shell/themed.tsx';
import { createPreferences, type Preferences, PreferencesContext } from '../store/preferences.tsx';
import { readCachedSettings, cacheSettings } from '../store/settings-cache.ts';

/** Renders the UI immediately with the cached settings, because the engine may still be starting. */
export function startUi(element: HTMLElement, engine: Engine, connection?: Connection): void {
  const signal = new AbortController().signal;
  const saveSettings = (settings: Settings) => {
    cacheSettings(settings);
    // If a setting cannot be saved, that is not worth an error message.
    engine['application.saveSettings'](settings, signal).catch(() => undefined);
  };
  // If the engine is unreachable, fall back to the cache; the first screen reports the error.
  const saved = engine['application.info']({}, signal).then(({ settings }) => settings, readCachedSettings);
  void saved.then(cacheSettings);
  const preferences = createPreferences(readCachedSettings(), saveSettings, saved);
  const app = (
    <EngineProvider engine={engine}>
      <App />
    </EngineProvider>
  );
  render(element, preferences, connection ? <ConnectionContext value={connection}>{app}</ConnectionContext> : app);
}

/** Renders the page for a tab without an access token, which prompts for the URL that has one. */
export function startWithoutAccess(element: HTMLElement): void {
  render(element, createPreferences(readCachedSettings(), cacheSettings), <NoAccess />);
}

const render = (element: HTMLElement, preferences: StoreApi<Preferences>, content: ReactNode): void =>
  createRoot(element).render(
    <StrictMode>
      <PreferencesContext value={preferences}>
        <Themed>{content}</Themed>
      </PreferencesContext>
    </StrictMode>,
  );
