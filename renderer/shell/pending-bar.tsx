import { Button } from '@mantine/core';
import { consoleWords } from '../locales/console.ts';
import { useWords } from '../locales/language.tsx';
import { hashOf } from '../router/route.ts';
import { unapplied } from '../store/pending.ts';
import { useCluster } from '../store/use-cluster.tsx';

/** On every screen of a deployed cluster, until its changed settings are applied or discarded. */
export function PendingBar() {
  const words = useWords(consoleWords).pending;
  const dir = useCluster(({ summary }) => summary.dir);
  const count = useCluster((state) => unapplied(state).length);
  const begin = useCluster((state) => state.begin);
  return (
    <div className="banner warn pending-bar" role="status">
      <strong>{count === 0 ? words.invalid : words.count(count)}</strong>
      <span className="buttons">
        <Button size="xs" variant="default" onClick={() => begin({ operation: 'discard' })}>
          {words.discard}
        </Button>
        <Button size="xs" variant="default" component="a" href={hashOf({ page: 'cluster', dir, step: 'confirm' })}>
          {words.review}
        </Button>
      </span>
    </div>
  );
}
