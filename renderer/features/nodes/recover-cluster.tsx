import { Button, PasswordInput, TextInput } from '@mantine/core';
import { useState } from 'react';
import type { Output } from '../../../shared/contract/engine-api.ts';
import { useAction } from '../../api/use-action.ts';
import { FormDialog } from '../../components/form-dialog.tsx';
import { BrowseButton } from '../../components/path-picker.tsx';
import { ProblemCard } from '../../components/problem-card.tsx';
import { useWords } from '../../locales/language.tsx';
import { recoveryWords } from '../../locales/recovery.ts';
import { goTo } from '../../router/use-route.tsx';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import { wasBegun } from '../../store/was-begun.ts';

type Recovered = Extract<Output<'recovery.start'>, { type: 'recovered' }>;

/** Offers to recover the workspace of the cluster that the hosts belong to; nothing where they belong to none. */
export function RecoverCluster() {
  const words = useWords(recoveryWords);
  const [opened, open] = useState(false);
  // a host is only marked once a deployment has begun, so its cluster is another one, or was half recovered
  const isOffered = useCluster(
    ({ summary, hosts }) =>
      !wasBegun(summary) && [...hosts.values()].some((host) => host.state === 'known' && host.facts.cluster !== undefined),
  );
  if (!isOffered && !opened) return null;
  return (
    <div className="banner" role="status">
      <div>
        <strong>{words.found}</strong>
        <p>{words.foundLead}</p>
      </div>
      <Button variant="default" onClick={() => open(true)}>
        {words.open}
      </Button>
      {opened && <RecoverDialog close={() => open(false)} />}
    </div>
  );
}

function RecoverDialog({ close }: { readonly close: () => void }) {
  const words = useWords(recoveryWords);
  const store = useClusterStore();
  const { dir } = useCluster(({ summary }) => summary);
  const [path, setPath] = useState('');
  const [passphrase, setPassphrase] = useState('');
  const [done, setDone] = useState<Recovered | undefined>(undefined);
  const leave = () => goTo({ page: 'cluster', dir });
  const recover = useAction(async (engine, signal) => {
    if (done !== undefined) {
      leave();
      return;
    }
    await store.getState().flush();
    const copy = path.trim() === '' ? {} : { copy: { path: path.trim(), passphrase } };
    try {
      for await (const item of engine['recovery.start']({ dir, ...copy }, signal))
        if (item.type === 'question') store.getState().ask(item.question);
        else setDone(item);
    } finally {
      // also if it was left: the engine may just have finished
      await store.getState().catchUp();
    }
  });
  if (done !== undefined)
    return (
      <FormDialog title={words.title} does={recover} word={words.toCluster} ready close={leave}>
        <p role="status">{words.done(done.name, done.nodes)}</p>
        {done.warnings.map((problem, index) => (
          <ProblemCard key={index} problem={problem} severity="warning" />
        ))}
      </FormDialog>
    );
  return (
    <FormDialog title={words.title} lead={words.lead} does={recover} word={words.recover} ready close={close}>
      <div className="path-field">
        <TextInput
          label={words.copy}
          description={words.copyHint}
          value={path}
          onChange={(event) => setPath(event.currentTarget.value)}
        />
        <BrowseButton title={words.copy} wanted="file" choose={setPath} />
      </div>
      {path.trim() !== '' && (
        <PasswordInput
          label={words.passphrase}
          value={passphrase}
          onChange={(event) => setPassphrase(event.currentTarget.value)}
          autoComplete="off"
        />
      )}
    </FormDialog>
  );
}
