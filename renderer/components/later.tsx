import { lazy, type ComponentType } from 'react';
import { Blank } from './states.tsx';
import { useWords } from '../locales/language.tsx';
import { shell } from '../locales/shell.ts';

/** A screen whose script is loaded when it is first shown. If Barque has ended by then, `Instead` is shown, not an empty window. */
export const later = <Props,>(
  load: () => Promise<ComponentType<Props>>,
  Instead: ComponentType<NoInfer<Props>> = () => <NotLoaded />,
) => lazy(async () => ({ default: await load().catch(() => Instead) }));

export function NotLoaded() {
  const words = useWords(shell);
  return <Blank title={words.notLoaded} lead={words.notLoadedLead} />;
}
