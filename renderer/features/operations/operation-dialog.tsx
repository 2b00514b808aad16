import { Button, Checkbox, Modal, TextInput } from '@mantine/core';
import { type ReactNode, useState } from 'react';
import type { OperationPreview } from '../../../shared/contract/operations.ts';
import {
  clusterOperationOf,
  type OperationRequest,
  operationRequest,
  withoutBackup,
} from '../../../shared/operations/requests.ts';
import { stepLabel } from '../../../shared/operations/step-kinds.ts';
import { renderChangeRequest } from '../../../shared/reports/change-request.ts';
import { useAction } from '../../api/use-action.ts';
import { useStream } from '../../api/use-stream.ts';
import { useLongList } from '../../components/long-list.tsx';
import { ProblemCard, ProblemList } from '../../components/problem-card.tsx';
import { saveText } from '../../components/save-file.ts';
import { Loading } from '../../components/states.tsx';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { operationDialogText, operationDialogMessages } from '../../locales/operations.ts';
import { commonMessages } from '../../locales/shared.ts';
import { goTo } from '../../router/use-route.tsx';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import type { Engine } from '../../api/engine.tsx';
import type { Input } from '../../../shared/contract/engine-api.ts';

type Plan = Extract<OperationPreview, { type: 'plan' }>;

const connectingToHosts = 'reach';

interface Props {
  readonly request: OperationRequest;
  readonly close: () => void;
  /** Fields above the plan, and whether they prevent the start. */
  readonly children?: ReactNode;
  readonly isIncomplete?: boolean;
  /** Overrides the call that starts the operation. */
  readonly start?: (engine: Engine, input: Input<'operations.begin'>, signal: AbortSignal) => Promise<unknown>;
}

/** Shows what an operation would do to an existing cluster, and starts it. Then it is a run like any other. */
export function OperationDialog({ request: initialRequest, close, children, isIncomplete = false, start }: Props) {
  const messages = useMessages(operationDialogMessages);
  const common = useMessages(commonMessages);
  const store = useClusterStore();
  const { dir, name, practice: isSimulated } = useCluster(({ summary }) => summary);
  const [request, setRequest] = useState(initialRequest);
  const [attempt, setAttempt] = useState(0);
  const [activity, setActivity] = useState<keyof typeof messages.activities>(connectingToHosts);
  const [plan, setPlan] = useState<Plan | undefined>(undefined);
  const [confirmation, setConfirmation] = useState('');
  // the engine's calls take the operation's request as `order`
  const preview = useStream(
    `${attempt} ${JSON.stringify(request)}`,
    (engine, signal) => engine['operations.preview']({ dir, order: request }, signal),
    (item) => {
      if (item.type === 'doing') setActivity(item.what);
      else if (item.type === 'question') store.getState().showQuestion(item.question);
      else setPlan(item);
    },
  );
  const startOperation = useAction(async (engine, signal) => {
    const input = { dir, order: request };
    await store.getState().flush();
    await (start?.(engine, input, signal) ?? engine['operations.begin'](input, signal));
    await store.getState().reload();
    close();
    goTo({ page: 'cluster', dir, step: 'deploy' });
  });
  const language = useLanguage();
  const { title, lead, confirm: confirmLabel } = operationDialogText(request, language);
  const pendingSteps = plan?.steps.filter(({ satisfied }) => !satisfied) ?? [];
  // a field is a checkbox; one with `overrides` is a button instead, offered after a refusal with one of those problem codes
  const { fields = [], operationSwitch, isIrreversible, erasedNodes, offersChangeRequest } = clusterOperationOf(request).dialog;
  const values: Readonly<Record<string, unknown>> = request;
  const refusals = preview.state === 'failed' ? preview.problems.map(({ code }) => code) : [];
  const needsConfirmation = isIrreversible ?? pendingSteps.some(({ risk }) => risk === 'irreversible');
  // the user confirms by typing the name of what will be erased
  const [firstNode, ...otherNodes] = erasedNodes?.(request) ?? [];
  const node = otherNodes.length === 0 ? firstNode : undefined;
  return (
    <Modal opened onClose={close} title={title} size="lg" closeButtonProps={{ 'aria-label': common.close }}>
      <div className="stack">
        <p>{lead}</p>
        {children}
        {operationSwitch && (
          <Checkbox
            label={operationSwitch.label[language]}
            checked={request.operation === operationSwitch.checked}
            onChange={(event) => {
              const operation = event.currentTarget.checked ? operationSwitch.checked : operationSwitch.unchecked;
              setPlan(undefined);
              setRequest(operationRequest.parse({ ...request, operation }));
            }}
          />
        )}
        {preview.state === 'failed' && <ProblemList problems={preview.problems} retry={() => setAttempt(attempt + 1)} />}
        {fields.map(({ name: field, label, overrides }) =>
          overrides === undefined ? (
            <Checkbox
              key={field}
              label={label[language]}
              checked={values[field] === true}
              onChange={(event) => {
                setPlan(undefined);
                setRequest({ ...request, [field]: event.currentTarget.checked });
              }}
            />
          ) : (
            overrides.some((code) => refusals.includes(code)) && (
              <Button key={field} variant="default" onClick={() => setRequest({ ...request, [field]: true })}>
                {label[language]}
              </Button>
            )
          ),
        )}
        {refusals.includes('backup.required') && (
          <Button variant="default" onClick={() => setRequest(withoutBackup(request))}>
            {messages.skipBackup}
          </Button>
        )}
        {plan === undefined && preview.state !== 'failed' && <Loading label={`${messages.activities[activity]}…`} />}
        {plan !== undefined && plan.notes.length > 0 && (
          <ul>
            {plan.notes.map((note) => (
              <li key={note.en}>{note[language]}</li>
            ))}
          </ul>
        )}
        {plan?.warnings.map(({ problem }, index) => (
          <ProblemCard key={index} problem={problem} severity="warning" />
        ))}
        {plan !== undefined && <Steps steps={pendingSteps} />}
        <ProblemList problems={startOperation.problems} />
        <div className="dialog-actions">
          {needsConfirmation && (
            <TextInput
              className="whole-line"
              label={node === undefined ? messages.confirmByClusterName(name) : messages.confirmByNodeName(node)}
              placeholder={node === undefined ? messages.typeName : messages.typeNode}
              {...(children === undefined && { autoFocus: true, 'data-autofocus': true })}
              value={confirmation}
              onChange={(event) => setConfirmation(event.currentTarget.value)}
            />
          )}
          {plan !== undefined && offersChangeRequest && (
            <Button
              variant="default"
              onClick={() =>
                saveText(
                  `${name}-${request.operation}.md`,
                  'text/markdown',
                  renderChangeRequest({ ...plan, operation: request.operation, cluster: name, practice: isSimulated }),
                )
              }
            >
              {messages.saveChangeRequest}
            </Button>
          )}
          <Button variant="default" onClick={close}>
            {common.cancel}
          </Button>
          <Button
            {...(needsConfirmation && { color: 'red' })}
            disabled={pendingSteps.length === 0 || isIncomplete || (needsConfirmation && confirmation.trim() !== (node ?? name))}
            loading={startOperation.busy}
            onClick={() => startOperation.run()}
          >
            {confirmLabel}
          </Button>
        </div>
      </div>
    </Modal>
  );
}

/** The steps that would change something, each with its node. */
export function Steps({ steps }: { readonly steps: Plan['steps'] }) {
  const messages = useMessages(operationDialogMessages);
  const language = useLanguage();
  const { visibleRows, filter, showMore } = useLongList(steps, {
    getSearchText: ({ id, title }) => `${id} ${stepLabel(title, language)}`,
  });
  if (steps.length === 0) return <p role="status">{messages.nothing}</p>;
  return (
    <>
      <h3>{messages.steps}</h3>
      {filter}
      <ol aria-label={messages.steps}>
        {visibleRows.map(({ id, title, risk }) => (
          <li key={id}>
            <span className="mono">{id.slice(title.length + 1)}</span> {stepLabel(title, language)}{' '}
            {risk === 'irreversible' && <span className="chip warn">{messages.irreversible}</span>}
          </li>
        ))}
      </ol>
      {showMore}
    </>
  );
}
