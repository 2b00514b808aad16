import { lazy, type ComponentType } from 'react';
import { Blank } from './states.tsx';
import { useWords } from '../locales/language.tsx';
import { shell } from '../locales/shell.ts';

/** Lazy-loads a screen. If loading fails because Barque has exited, renders `Fallback` instead of a blank page. */
export const later = <Props,>(
  load: () => Promise<ComponentType<Props>>,
  Fallback: ComponentType<NoInfer<Props>> = () => <NotLoaded />,
) => lazy(async () => ({ default: await load().catch(() => Fallback) }));

export function NotLoaded() {
  const messages = useWords(shell);
  return <Blank title={messages.notLoaded} lead={messages.notLoadedLead} />;
}
