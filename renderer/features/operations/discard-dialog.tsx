import { useAction } from '../../api/use-action.ts';
import { FormDialog } from '../../components/form-dialog.tsx';
import { consoleMessages } from '../../locales/console.ts';
import { useMessages } from '../../locales/language.tsx';
import { listUnappliedChanges } from '../../store/pending.ts';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import { RequestedChanges } from '../confirm/requested-changes.tsx';

/** Shows the pending changes, and discards them by reverting the draft (the settings edited in the UI). */
export function DiscardDialog({ close }: { readonly close: () => void }) {
  const messages = useMessages(consoleMessages).pending;
  const store = useClusterStore();
  const changes = listUnappliedChanges(useCluster((state) => state));
  const discard = useAction(async (engine, signal) => {
    const { flush, reload, summary } = store.getState();
    await flush();
    await engine['clusters.discard']({ dir: summary.dir }, signal);
    await reload();
    close();
  });
  return (
    <FormDialog
      title={messages.discardTitle}
      lead={messages.discardLead}
      action={discard}
      submitLabel={messages.confirmDiscard}
      dangerous
      canSubmit
      close={close}
    >
      <RequestedChanges changes={changes} />
    </FormDialog>
  );
}
