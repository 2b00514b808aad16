import { Button, NativeSelect } from '@mantine/core';
import { useState } from 'react';
import type { Output } from '../../../shared/contract/engine-api.ts';
import { useAction } from '../../api/use-action.ts';
import { useStream } from '../../api/use-stream.ts';
import { Commands } from '../../components/copy-button.tsx';
import { FormDialog } from '../../components/form-dialog.tsx';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { formatDayAndTime } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { useClusterStore } from '../../store/use-cluster.tsx';
import { accessMessages } from './words.ts';

type Tokens = Extract<Output<'tokens.list'>, { type: 'tokens' }>['tokens'];

/** The bootstrap tokens, for joining workers by hand. They are read only on request, because that connects to the masters. */
export function TokensPanel() {
  const messages = useMessages(accessMessages).tokens;
  const store = useClusterStore();
  const [requests, setRequests] = useState(0);
  const [tokens, setTokens] = useState<Tokens>();
  const [isCreating, setCreating] = useState(false);
  const [command, setCommand] = useState<string>();
  const [deleting, setDeleting] = useState<string>();
  const listing = useStream(
    requests === 0 ? '' : String(requests),
    (engine, signal) => engine['tokens.list']({ dir: store.getState().summary.dir }, signal),
    (item) => (item.type === 'question' ? store.getState().showQuestion(item.question) : setTokens(item.tokens)),
  );
  const list = () => setRequests((count) => count + 1);
  const onCreated = (created: string) => {
    setCreating(false);
    setCommand(created);
    list();
  };
  const onDeleted = (id: string) => {
    if (command?.includes(` ${id}.`)) setCommand(undefined);
    setDeleting(undefined);
    list();
  };
  return (
    <Panel
      title={messages.title}
      headerExtra={
        <span className="buttons">
          <Button size="xs" variant="default" loading={requests > 0 && listing.state === 'open'} onClick={list}>
            {messages.show}
          </Button>
          <Button size="xs" variant="default" onClick={() => setCreating(true)}>
            {messages.create}
          </Button>
        </span>
      }
    >
      <div className="stack">
        <p className="quiet">{messages.lead}</p>
        {command !== undefined && <p role="status">{messages.created}</p>}
        {command !== undefined && <Commands lines={[command]} />}
        {listing.state === 'failed' ? (
          <ProblemList problems={listing.problems} retry={list} />
        ) : (
          tokens && <TokenTable tokens={tokens} onDelete={setDeleting} />
        )}
      </div>
      {isCreating && <CreateDialog onCreated={onCreated} close={() => setCreating(false)} />}
      {deleting !== undefined && <DeleteDialog id={deleting} onDeleted={onDeleted} close={() => setDeleting(undefined)} />}
    </Panel>
  );
}

function TokenTable({ tokens, onDelete }: { readonly tokens: Tokens; readonly onDelete: (id: string) => void }) {
  const { tokens: messages, action } = useMessages(accessMessages);
  const language = useLanguage();
  const { visibleRows, filter, showMore } = useLongList(tokens);
  if (tokens.length === 0) return <p role="status">{messages.none}</p>;
  return (
    <>
      {filter}
      <table className="plain" aria-label={messages.title}>
        <thead>
          <tr>
            <th>{messages.id}</th>
            <th>{messages.expires}</th>
            <th>{messages.description}</th>
            <th className="right">{action}</th>
          </tr>
        </thead>
        <tbody>
          {visibleRows.map(({ id, expires, description }) => (
            <tr key={id}>
              <td className="mono">{id}</td>
              <td>{expires === undefined ? messages.never : formatDayAndTime(expires, language)}</td>
              <td className="long">{description}</td>
              <td className="right">
                <Button size="compact-xs" variant="subtle" aria-label={`${messages.delete} ${id}`} onClick={() => onDelete(id)}>
                  {messages.delete}
                </Button>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {showMore}
    </>
  );
}

const offeredHours = [1, 8, 24, 7 * 24, 30 * 24];

function CreateDialog({ onCreated, close }: { readonly onCreated: (command: string) => void; readonly close: () => void }) {
  const messages = useMessages(accessMessages).tokens;
  const store = useClusterStore();
  const [hours, setHours] = useState(24);
  const create = useAction(async (engine, signal) => {
    const { summary, showQuestion } = store.getState();
    for await (const item of engine['tokens.create']({ dir: summary.dir, minutes: hours * 60 }, signal))
      if (item.type === 'question') showQuestion(item.question);
      else onCreated(item.command);
  });
  return (
    <FormDialog
      title={messages.createTitle}
      lead={messages.createLead}
      action={create}
      submitLabel={messages.submit}
      canSubmit
      close={close}
    >
      <NativeSelect
        label={messages.validity}
        data={offeredHours.map((count) => ({
          value: String(count),
          label: count > 24 ? messages.days(count / 24) : messages.hours(count),
        }))}
        value={hours}
        data-autofocus
        onChange={({ currentTarget }) => setHours(Number(currentTarget.value))}
      />
    </FormDialog>
  );
}

function DeleteDialog({
  id,
  onDeleted,
  close,
}: {
  readonly id: string;
  readonly onDeleted: (id: string) => void;
  readonly close: () => void;
}) {
  const messages = useMessages(accessMessages).tokens;
  const store = useClusterStore();
  const remove = useAction(async (engine, signal) => {
    const { summary, showQuestion } = store.getState();
    for await (const { question } of engine['tokens.delete']({ dir: summary.dir, id }, signal)) showQuestion(question);
    onDeleted(id);
  });
  return (
    <FormDialog
      title={messages.deleteTitle(id)}
      action={remove}
      submitLabel={messages.confirmDelete}
      dangerous
      canSubmit
      close={close}
    >
      <p>{messages.deleteLead}</p>
    </FormDialog>
  );
}
