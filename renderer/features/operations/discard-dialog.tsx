import { useAction } from '../../api/use-action.ts';
import { FormDialog } from '../../components/form-dialog.tsx';
import { consoleWords } from '../../locales/console.ts';
import { useWords } from '../../locales/language.tsx';
import { unapplied } from '../../store/pending.ts';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import { RequestedChanges } from '../confirm/requested.tsx';

/** Shows the pending changes, and reverts the draft. */
export function DiscardDialog({ close }: { readonly close: () => void }) {
  const messages = useWords(consoleWords).pending;
  const store = useClusterStore();
  const changes = unapplied(useCluster((state) => state));
  const discard = useAction(async (engine, signal) => {
    const { flush, catchUp: reload, summary } = store.getState();
    await flush();
    await engine['clusters.discard']({ dir: summary.dir }, signal);
    await reload();
    close();
  });
  return (
    <FormDialog
      title={messages.discardTitle}
      lead={messages.discardLead}
      does={discard}
      word={messages.doDiscard}
      dangerous
      ready
      close={close}
    >
      <RequestedChanges changes={changes} />
    </FormDialog>
  );
}
