import { Button, PasswordInput, TextInput } from '@mantine/core';
import { useState } from 'react';
import type { Output } from '../../../shared/contract/engine-api.ts';
import { useAction } from '../../api/use-action.ts';
import { FormDialog } from '../../components/form-dialog.tsx';
import { BrowseButton } from '../../components/path-picker.tsx';
import { ProblemCard } from '../../components/problem-card.tsx';
import { useMessages } from '../../locales/language.tsx';
import { recoveryMessages } from '../../locales/recovery.ts';
import { goTo } from '../../router/use-route.tsx';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import { hasDeploymentStarted } from '../../store/cluster.ts';

type Recovered = Extract<Output<'recovery.start'>, { type: 'recovered' }>;

/** Offers to recover the workspace of the cluster that the hosts belong to; renders nothing if they belong to none. */
export function RecoverCluster() {
  const messages = useMessages(recoveryMessages);
  const [opened, setOpened] = useState(false);
  // this workspace has not deployed yet, so a host's marker is from another cluster or from a partial recovery
  const isOffered = useCluster(
    ({ summary, hosts }) =>
      !hasDeploymentStarted(summary) &&
      [...hosts.values()].some((host) => host.state === 'probed' && host.facts.cluster !== undefined),
  );
  if (!isOffered && !opened) return null;
  return (
    <div className="banner" role="status">
      <div>
        <strong>{messages.found}</strong>
        <p>{messages.foundLead}</p>
      </div>
      <Button variant="default" onClick={() => setOpened(true)}>
        {messages.open}
      </Button>
      {opened && <RecoverDialog close={() => setOpened(false)} />}
    </div>
  );
}

function RecoverDialog({ close }: { readonly close: () => void }) {
  const messages = useMessages(recoveryMessages);
  const store = useClusterStore();
  const { dir } = useCluster(({ summary }) => summary);
  const [path, setPath] = useState('');
  const [passphrase, setPassphrase] = useState('');
  const [recovered, setRecovered] = useState<Recovered | undefined>(undefined);
  const goToOverview = () => goTo({ page: 'cluster', dir });
  const recover = useAction(async (engine, signal) => {
    if (recovered !== undefined) {
      goToOverview();
      return;
    }
    await store.getState().flush();
    const copy = path.trim() === '' ? {} : { copy: { path: path.trim(), passphrase } };
    try {
      for await (const item of engine['recovery.start']({ dir, ...copy }, signal))
        if (item.type === 'question') store.getState().showQuestion(item.question);
        else setRecovered(item);
    } finally {
      // also after an abort: the engine may just have finished
      await store.getState().reload();
    }
  });
  if (recovered !== undefined)
    return (
      <FormDialog title={messages.title} action={recover} submitLabel={messages.toCluster} canSubmit close={goToOverview}>
        <p role="status">{messages.done(recovered.name, recovered.nodes)}</p>
        {recovered.warnings.map((problem, index) => (
          <ProblemCard key={index} problem={problem} severity="warning" />
        ))}
      </FormDialog>
    );
  return (
    <FormDialog
      title={messages.title}
      lead={messages.lead}
      action={recover}
      submitLabel={messages.recover}
      canSubmit
      close={close}
    >
      <div className="path-field">
        <TextInput
          label={messages.copy}
          description={messages.copyHint}
          value={path}
          onChange={(event) => setPath(event.currentTarget.value)}
        />
        <BrowseButton title={messages.copy} target="file" onSelect={setPath} />
      </div>
      {path.trim() !== '' && (
        <PasswordInput
          label={messages.passphrase}
          value={passphrase}
          onChange={(event) => setPassphrase(event.currentTarget.value)}
          autoComplete="off"
        />
      )}
    </FormDialog>
  );
}
