import { lazy, type ComponentType } from 'react';
import { EmptyState } from './states.tsx';
import { useMessages } from '../locales/language.tsx';
import { shellMessages } from '../locales/shell.ts';

/** Lazy-loads a screen. If loading fails because Barque has exited, renders `Fallback` instead of a blank page. */
export const lazyScreen = <Props,>(
  load: () => Promise<ComponentType<Props>>,
  Fallback: ComponentType<NoInfer<Props>> = () => <NotLoaded />,
) => lazy(async () => ({ default: await load().catch(() => Fallback) }));

export function NotLoaded() {
  const messages = useMessages(shellMessages);
  return <EmptyState title={messages.notLoaded} lead={messages.notLoadedLead} />;
}
