import { Button } from '@mantine/core';
import { consoleMessages } from '../locales/console.ts';
import { useMessages } from '../locales/language.tsx';
import { routeToHash } from '../router/route.ts';
import { listUnappliedChanges } from '../store/pending.ts';
import { useCluster } from '../store/use-cluster.tsx';

/** The banner about unapplied settings. Every screen of a deployed cluster shows it until they are applied or discarded. */
export function PendingBar() {
  const messages = useMessages(consoleMessages).pending;
  const dir = useCluster(({ summary }) => summary.dir);
  const count = useCluster((state) => listUnappliedChanges(state).length);
  const openDialog = useCluster((state) => state.openDialog);
  return (
    <div className="banner warn pending-bar" role="status">
      <strong>{count === 0 ? messages.invalid : messages.count(count)}</strong>
      <span className="buttons">
        <Button size="xs" variant="default" onClick={() => openDialog({ operation: 'discard' })}>
          {messages.discard}
        </Button>
        <Button size="xs" variant="default" component="a" href={routeToHash({ page: 'cluster', dir, step: 'confirm' })}>
          {messages.review}
        </Button>
      </span>
    </div>
  );
}
