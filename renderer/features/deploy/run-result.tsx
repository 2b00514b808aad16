import { Button } from '@mantine/core';
import { consoleWords } from '../../locales/console.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { hashOf } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { type NamedRun, nextPage, resultOf } from '../operations/run-display.ts';

/** The link to the page that follows a successful run. */
export function NextStep({ run }: { readonly run: NamedRun }) {
  const messages = useWords(consoleWords).next;
  const dir = useCluster(({ summary }) => summary.dir);
  const next = nextPage(run);
  return (
    <Button component="a" href={hashOf({ page: 'cluster', dir, step: next === 'overview' ? undefined : next })}>
      {messages[next]}
    </Button>
  );
}

/** The state that a successful run has left, or what remains to be done. */
export function ResultNote({ run }: { readonly run: NamedRun }) {
  const language = useLanguage();
  const { note } = resultOf(run);
  return (
    note && (
      <p className="banner" role="status">
        {note[language]}
      </p>
    )
  );
}
