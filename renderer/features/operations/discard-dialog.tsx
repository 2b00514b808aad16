import { useAction } from '../../api/use-action.ts';
import { FormDialog } from '../../components/form-dialog.tsx';
import { consoleWords } from '../../locales/console.ts';
import { useWords } from '../../locales/language.tsx';
import { unapplied } from '../../store/pending.ts';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import { RequestedChanges } from '../confirm/requested.tsx';

/** Shows the pending changes, and sets the draft back. */
export function DiscardDialog({ close }: { readonly close: () => void }) {
  const words = useWords(consoleWords).pending;
  const store = useClusterStore();
  const changes = unapplied(useCluster((state) => state));
  const discard = useAction(async (engine, signal) => {
    const { flush, catchUp, summary } = store.getState();
    await flush();
    await engine['clusters.discard']({ dir: summary.dir }, signal);
    await catchUp();
    close();
  });
  return (
    <FormDialog
      title={words.discardTitle}
      lead={words.discardLead}
      does={discard}
      word={words.doDiscard}
      dangerous
      ready
      close={close}
    >
      <RequestedChanges changes={changes} />
    </FormDialog>
  );
}
