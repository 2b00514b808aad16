import { Button } from '@mantine/core';
import { consoleMessages } from '../../locales/console.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { routeToHash } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { type NamedRun, nextPage, runResultDisplay } from '../operations/run-display.ts';

/** The link to the page that follows a successful run. */
export function NextStep({ run }: { readonly run: NamedRun }) {
  const messages = useMessages(consoleMessages).next;
  const dir = useCluster(({ summary }) => summary.dir);
  const next = nextPage(run);
  return (
    <Button component="a" href={routeToHash({ page: 'cluster', dir, step: next === 'overview' ? undefined : next })}>
      {messages[next]}
    </Button>
  );
}

/** A note after a successful run: the cluster's resulting state, or the remaining work. */
export function ResultNote({ run }: { readonly run: NamedRun }) {
  const language = useLanguage();
  const { note } = runResultDisplay(run);
  return (
    note && (
      <p className="banner" role="status">
        {note[language]}
      </p>
    )
  );
}
