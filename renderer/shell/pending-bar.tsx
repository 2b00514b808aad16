import { Button } from '@mantine/core';
import { consoleWords } from '../locales/console.ts';
import { useWords } from '../locales/language.tsx';
import { hashOf } from '../router/route.ts';
import { unapplied } from '../store/pending.ts';
import { useCluster } from '../store/use-cluster.tsx';

/** On every screen of a deployed cluster, until its changed settings are applied or discarded. */
export function PendingBar() {
  const messages = useWords(consoleWords).pending;
  const dir = useCluster(({ summary }) => summary.dir);
  const count = useCluster((state) => unapplied(state).length);
  const openDialog = useCluster((state) => state.begin);
  return (
    <div className="banner warn pending-bar" role="status">
      <strong>{count === 0 ? messages.invalid : messages.count(count)}</strong>
      <span className="buttons">
        <Button size="xs" variant="default" onClick={() => openDialog({ operation: 'discard' })}>
          {messages.discard}
        </Button>
        <Button size="xs" variant="default" component="a" href={hashOf({ page: 'cluster', dir, step: 'confirm' })}>
          {messages.review}
        </Button>
      </span>
    </div>
  );
}
