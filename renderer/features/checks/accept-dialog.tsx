import { Textarea, TextInput } from '@mantine/core';
import { useState } from 'react';
import type { Acceptance } from '../../../shared/spec/draft/draft.ts';
import { FormDialog } from '../../components/form-dialog.tsx';
import { ProblemCard } from '../../components/problem-card.tsx';
import { useMessages } from '../../locales/language.tsx';
import { wizardMessages } from '../../locales/wizard.ts';
import { useCluster, useEdit } from '../../store/use-cluster.tsx';
import { type IdenticalFindings, mergeFindingProblems } from './group-findings.ts';

interface Props {
  readonly group: IdenticalFindings;
  readonly close: () => void;
}

/**
 * Prompts for the name and reason of whoever accepts a preflight finding. The acceptance covers all hosts of the finding, and
 * only the current bundle (`manifest` is the bundle's digest).
 */
export function AcceptDialog(props: Props) {
  const edit = useEdit();
  const manifest = useCluster(({ bundle }) => (bundle.state === 'open' ? bundle.digest : undefined));
  const store = (acceptances: readonly Acceptance[]) =>
    edit((draft) => ({ ...draft, accepted: [...draft.accepted, ...acceptances] }));
  return <AcceptanceForm {...props} manifest={manifest} onAccept={store} />;
}

/** The same dialog for any bundle; the caller keeps the acceptances. */
export function AcceptanceForm({
  group,
  manifest,
  onAccept,
  close,
}: Props & { readonly manifest: string | undefined; readonly onAccept: (acceptances: Acceptance[]) => void }) {
  const messages = useMessages(wizardMessages);
  // the name of the person who accepts the finding
  const [by, setBy] = useState('');
  const [reason, setReason] = useState('');
  const [customer, setCustomer] = useState('');
  const [ticket, setTicket] = useState('');
  const [deadline, setDeadline] = useState('');
  const isComplete = by.trim() !== '' && reason.trim() !== '';
  const accept = () => {
    const acceptances = group.map(({ check, problem: { code, host } }) => ({
      check,
      code,
      by: by.trim(),
      reason: reason.trim(),
      ...(customer.trim() !== '' && { customer: customer.trim() }),
      ...(ticket.trim() !== '' && { ticket: ticket.trim() }),
      ...(deadline !== '' && { deadline }),
      ...(host === undefined ? {} : { host }),
      ...(manifest === undefined ? {} : { manifest }),
    }));
    onAccept(acceptances);
    close();
  };
  return (
    <FormDialog
      title={messages.acceptTitle}
      action={{ run: accept, busy: false, problems: [] }}
      submitLabel={messages.accept}
      canSubmit={isComplete}
      close={close}
    >
      <ProblemCard
        problem={mergeFindingProblems(group)}
        hosts={group.flatMap(({ problem: { host } }) => host ?? [])}
        severity={group[0].severity}
      />
      <p className="quiet">{messages.acceptLead}</p>
      <div className="open-point">
        <TextInput
          label={messages.by}
          required
          maxLength={200}
          data-autofocus
          value={by}
          onChange={(event) => setBy(event.currentTarget.value)}
        />
        <TextInput
          label={messages.customer}
          maxLength={200}
          value={customer}
          onChange={(event) => setCustomer(event.currentTarget.value)}
        />
        <TextInput
          label={messages.ticket}
          maxLength={200}
          value={ticket}
          onChange={(event) => setTicket(event.currentTarget.value)}
        />
        <TextInput
          label={messages.deadline}
          type="date"
          max="9999-12-31"
          value={deadline}
          onChange={(event) => setDeadline(event.currentTarget.value)}
        />
      </div>
      <Textarea
        label={messages.reason}
        required
        maxLength={2000}
        rows={2}
        value={reason}
        onChange={(event) => setReason(event.currentTarget.value)}
      />
    </FormDialog>
  );
}
