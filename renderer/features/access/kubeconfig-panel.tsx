import { Button, TextInput } from '@mantine/core';
import { useState } from 'react';
import type { Output } from '../../../shared/contract/engine-api.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import { useAction } from '../../api/use-action.ts';
import { FormDialog } from '../../components/form-dialog.tsx';
import { Panel } from '../../components/panel.tsx';
import { ProblemCard, ProblemList } from '../../components/problem-card.tsx';
import { SavedPath } from '../../components/saved-path.tsx';
import { useSaveExport } from '../../components/use-save-export.ts';
import { formatDay } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { useCluster } from '../../store/use-cluster.tsx';
import { accessMessages } from './words.ts';

type Issued = NonNullable<Output<'kubeconfigs.create'>['created']> & { readonly user: string };

/** Issues kubeconfigs for users. */
export function KubeconfigPanel() {
  const messages = useMessages(accessMessages).users;
  const language = useLanguage();
  const [isOpen, setOpen] = useState(false);
  const [issued, setIssued] = useState<Issued>();
  const save = useSaveExport();
  const onIssued = (kubeconfig: Issued) => {
    setOpen(false);
    setIssued(kubeconfig);
    save.run(kubeconfig.file);
  };
  return (
    <Panel
      title={messages.title}
      headerExtra={
        <Button size="xs" variant="default" onClick={() => setOpen(true)}>
          {messages.open}
        </Button>
      }
    >
      <div className="stack">
        <p className="quiet">{messages.lead}</p>
        {issued && <p>{messages.issued(issued.user, formatDay(issued.notAfter, language))}</p>}
        {issued && <SavedPath path={issued.path} />}
        <ProblemList problems={save.problems} />
      </div>
      {isOpen && <KubeconfigDialog onIssued={onIssued} close={() => setOpen(false)} />}
    </Panel>
  );
}

function KubeconfigDialog({ onIssued, close }: { readonly onIssued: (issued: Issued) => void; readonly close: () => void }) {
  const messages = useMessages(accessMessages).users;
  const dir = useCluster(({ summary }) => summary.dir);
  const [form, setForm] = useState({ user: '', groups: '', days: '90' });
  // submitting again accepts them, so an edit withdraws them
  const [warnings, setWarnings] = useState<readonly Problem[]>([]);
  const user = form.user.trim();
  const issue = useAction(async (engine, signal) => {
    const groups = form.groups.split(/[\s,，]+/).filter((group) => group !== '');
    const request = { dir, user, groups, days: Number(form.days), acceptsWarnings: warnings.length > 0 };
    const { created, warnings: found } = await engine['kubeconfigs.create'](request, signal);
    if (created) onIssued({ ...created, user });
    else setWarnings(found);
  });
  const field = (key: keyof typeof form) => ({
    value: form[key],
    readOnly: issue.busy,
    onChange: ({ currentTarget }: { readonly currentTarget: HTMLInputElement }) => {
      setForm({ ...form, [key]: currentTarget.value });
      setWarnings([]);
    },
  });
  return (
    <FormDialog
      title={messages.dialog}
      lead={messages.dialogLead}
      action={issue}
      submitLabel={warnings.length > 0 ? messages.submitAnyway : messages.submit}
      dangerous={warnings.length > 0}
      canSubmit={user !== '' && /^\d+$/.test(form.days.trim())}
      close={close}
    >
      <TextInput label={messages.user} maxLength={300} data-autofocus {...field('user')} />
      <TextInput label={messages.groups} description={messages.groupsHint} maxLength={300} {...field('groups')} />
      <TextInput label={messages.days} inputMode="numeric" maxLength={6} {...field('days')} />
      {warnings.map((warning) => (
        <ProblemCard key={warning.code} problem={warning} severity="warning" />
      ))}
    </FormDialog>
  );
}
