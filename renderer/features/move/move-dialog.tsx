import { Button, Modal, Textarea, TextInput } from '@mantine/core';
import { useState } from 'react';
import { resolveEndpoint } from '../../../shared/components/chosen.ts';
import type { OperationPreview } from '../../../shared/contract/operations.ts';
import type { MoveRequest } from '../../../shared/operations/move/request.ts';
import { useAction } from '../../api/use-action.ts';
import { useStream } from '../../api/use-stream.ts';
import { groupByKey } from '../../components/group-by-key.ts';
import { ProblemCard, ProblemList } from '../../components/problem-card.tsx';
import { Loading } from '../../components/states.tsx';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { operationDialogMessages } from '../../locales/operations.ts';
import { commonMessages } from '../../locales/shared.ts';
import { goTo } from '../../router/use-route.tsx';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import type { DialogProps } from '../operations/extensions.ts';
import { Steps } from '../operations/operation-dialog.tsx';
import { moveDialogMessages } from './words.ts';

type Plan = Extract<OperationPreview, { type: 'plan' }>;

/** The options that are offered after a refusal, each with its problem's code. */
const overrides = [
  ['skipUnreachable', 'move.worker-missing'],
  ['discardEdits', 'drift.edit-overwritten'],
] as const;
const noOverrides = { skipUnreachable: false, discardEdits: false };

/** Takes the new addresses, shows what a move to them would do, and starts it. Hosts are contacted only on request. */
export function MoveDialog({ flow, close }: DialogProps<'move'>) {
  const messages = useMessages(moveDialogMessages);
  const { activities } = useMessages(operationDialogMessages);
  const common = useMessages(commonMessages);
  const store = useClusterStore();
  const dir = useCluster(({ summary }) => summary.dir);
  const spec = useCluster(({ record }) => record?.spec);
  const [input, setInput] = useState({ list: flow.list ?? '', vip: '', ...noOverrides });
  const [attempt, setAttempt] = useState(0);
  // an edit cancels the check, so that a plan is never confirmed for other addresses than the visible ones
  const [check, setCheck] = useState<{ activity: keyof typeof activities; request?: MoveRequest; plan?: Plan }>();
  const edit = (change: Partial<typeof input>) => {
    setInput({ ...input, ...noOverrides, ...change });
    setCheck(undefined);
  };
  const startCheck = (change: Partial<typeof input> = {}) => {
    setInput({ ...input, ...change });
    setAttempt(attempt + 1);
    setCheck({ activity: 'reach' });
  };
  const preview = useStream(
    check === undefined ? '' : String(attempt),
    (engine, signal) => engine['move.preview']({ dir, ...input }, signal),
    (item) => {
      const update = (change: Partial<typeof check>) => setCheck((current) => current && { ...current, ...change });
      if (item.type === 'question') store.getState().showQuestion(item.question);
      else if (item.type === 'doing') update({ activity: item.what });
      else update(item.type === 'plan' ? { plan: item } : { request: item.request });
    },
  );
  const start = useAction(async (engine, signal, request: MoveRequest) => {
    await store.getState().flush();
    await engine['move.begin']({ dir, request }, signal);
    await store.getState().reload();
    close();
    goTo({ page: 'cluster', dir, step: 'deploy' });
  });
  const { request, plan } = check ?? {};
  const refusals = preview.state === 'failed' ? preview.problems : [];
  const isChecking = check !== undefined && plan === undefined && refusals.length === 0;
  return (
    <Modal opened onClose={close} title={messages.title} size="xl" closeButtonProps={{ 'aria-label': common.close }}>
      <div className="stack">
        <p>{messages.lead}</p>
        <Textarea
          label={messages.list}
          description={messages.listHint}
          placeholder={`${spec?.nodes[0]?.name ?? 'master-1'} 10.78.0.11\n10.77.0.0/24 10.78.0.0/24`}
          classNames={{ input: 'mono' }}
          rows={6}
          spellCheck={false}
          data-autofocus
          value={input.list}
          onChange={({ currentTarget }) => edit({ list: currentTarget.value })}
        />
        {spec !== undefined && !resolveEndpoint(spec.endpoint).isNodeLocal && (
          <TextInput
            label={messages.endpoint}
            description={messages.endpointHint(spec.endpoint.address)}
            value={input.vip}
            onChange={({ currentTarget }) => edit({ vip: currentTarget.value })}
          />
        )}
        <ProblemList problems={refusals} />
        {overrides.map(
          ([option, code]) =>
            refusals.some((refusal) => refusal.code === code) && (
              <Button key={option} variant="default" onClick={() => startCheck({ [option]: true })}>
                {messages[option]}
              </Button>
            ),
        )}
        {isChecking && <Loading label={`${activities[check.activity]}…`} />}
        {plan !== undefined && <Consequences plan={plan} />}
        <ProblemList problems={start.problems} />
        <div className="dialog-actions">
          <Button variant="default" onClick={close}>
            {common.cancel}
          </Button>
          {request === undefined || plan === undefined ? (
            <Button key="check" disabled={isChecking} onClick={() => startCheck()}>
              {messages.check}
            </Button>
          ) : (
            <Button key="confirm" loading={start.busy} onClick={() => start.run(request)}>
              {messages.confirm}
            </Button>
          )}
        </div>
      </div>
    </Modal>
  );
}

function Consequences({ plan: { notes, warnings, steps } }: { readonly plan: Plan }) {
  const language = useLanguage();
  const groups = groupByKey(
    warnings.map(({ problem }) => problem),
    ({ code, params }) => [code, params],
  );
  return (
    <>
      <ul>
        {notes.map((note) => (
          <li key={note.en}>{note[language]}</li>
        ))}
      </ul>
      {groups.map((group, index) => (
        <ProblemCard key={index} problem={group[0]} hosts={group.flatMap(({ host }) => host ?? [])} severity="warning" />
      ))}
      <Steps steps={steps.filter(({ satisfied }) => !satisfied)} />
    </>
  );
}
