import { Button, Checkbox, Modal, TextInput } from '@mantine/core';
import { type ReactNode, useState } from 'react';
import type { OperationPreview } from '../../../shared/contract/operations.ts';
import { clusterOperationOf, type OperationRequest, withoutBackup } from '../../../shared/operations/requests.ts';
import { wordsOf } from '../../../shared/operations/step-kinds.ts';
import { changeRequest } from '../../../shared/reports/change-request.ts';
import { useAction } from '../../api/use-action.ts';
import { useStream } from '../../api/use-stream.ts';
import { useLongList } from '../../components/long-list.tsx';
import { ProblemCard, ProblemList } from '../../components/problem-card.tsx';
import { saveText } from '../../components/save-file.ts';
import { Loading } from '../../components/states.tsx';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { dialogOf, operationWords } from '../../locales/operations.ts';
import { shared } from '../../locales/shared.ts';
import { goTo } from '../../router/use-route.tsx';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import type { Engine } from '../../api/engine.tsx';
import type { Input } from '../../../shared/contract/engine-api.ts';

type Plan = Extract<OperationPreview, { type: 'plan' }>;

interface Props {
  readonly order: OperationRequest;
  readonly close: () => void;
  /** Fields above the plan, and whether they prevent the start. */
  readonly children?: ReactNode;
  readonly isIncomplete?: boolean;
  /** Starts it in another way. */
  readonly start?: (engine: Engine, input: Input<'operations.begin'>, signal: AbortSignal) => Promise<unknown>;
}

/** Shows what an operation would do to an existing cluster, and starts it. Then it is a run like any other. */
export function OperationDialog({ order: asked, close, children, isIncomplete = false, start }: Props) {
  const words = useWords(operationWords);
  const common = useWords(shared);
  const store = useClusterStore();
  const { dir, name, practice } = useCluster(({ summary }) => summary);
  const [request, setRequest] = useState(asked);
  const [round, setRound] = useState(0);
  const [doing, setDoing] = useState<keyof typeof words.doing>('reach');
  const [plan, setPlan] = useState<Plan | undefined>(undefined);
  const [typed, setTyped] = useState('');
  const preview = useStream(
    `${round} ${JSON.stringify(request)}`,
    (engine, signal) => engine['operations.preview']({ dir, order: request }, signal),
    (item) => {
      if (item.type === 'doing') setDoing(item.what);
      else if (item.type === 'question') store.getState().ask(item.question);
      else setPlan(item);
    },
  );
  const begin = useAction(async (engine, signal) => {
    const input = { dir, order: request };
    await store.getState().flush();
    await (start?.(engine, input, signal) ?? engine['operations.begin'](input, signal));
    await store.getState().catchUp();
    close();
    goTo({ page: 'cluster', dir, step: 'deploy' });
  });
  const language = useLanguage();
  const { title, lead, confirm } = dialogOf(request, language);
  const open = plan?.steps.filter(({ satisfied }) => !satisfied) ?? [];
  const { fields = [], isIrreversible, erasedNodes, offersChangeRequest } = clusterOperationOf(request).dialog;
  const values: Readonly<Record<string, unknown>> = request;
  const refusals = preview.state === 'failed' ? preview.problems.map(({ code }) => code) : [];
  const forever = isIrreversible ?? open.some(({ risk }) => risk === 'irreversible');
  // what is typed names what is lost
  const [only, ...more] = erasedNodes?.(request) ?? [];
  const node = more.length === 0 ? only : undefined;
  return (
    <Modal opened onClose={close} title={title} size="lg" closeButtonProps={{ 'aria-label': common.close }}>
      <div className="stack">
        <p>{lead}</p>
        {children}
        {preview.state === 'failed' && <ProblemList problems={preview.problems} retry={() => setRound(round + 1)} />}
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
            {words.skipBackup}
          </Button>
        )}
        {plan === undefined && preview.state !== 'failed' && <Loading what={`${words.doing[doing]}…`} />}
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
        {plan !== undefined && <Steps steps={open} />}
        <ProblemList problems={begin.problems} />
        <div className="dialog-actions">
          {forever && (
            <TextInput
              className="whole-line"
              label={node === undefined ? words.sure(name) : words.sureOfNode(node)}
              placeholder={node === undefined ? words.typeName : words.typeNode}
              {...(children === undefined && { autoFocus: true, 'data-autofocus': true })}
              value={typed}
              onChange={(event) => setTyped(event.currentTarget.value)}
            />
          )}
          {plan !== undefined && offersChangeRequest && (
            <Button
              variant="default"
              onClick={() =>
                saveText(
                  `${name}-${request.operation}.md`,
                  'text/markdown',
                  changeRequest({ ...plan, operation: request.operation, cluster: name, practice }),
                )
              }
            >
              {words.saveChangeRequest}
            </Button>
          )}
          <Button variant="default" onClick={close}>
            {common.cancel}
          </Button>
          <Button
            {...(forever && { color: 'red' })}
            disabled={open.length === 0 || isIncomplete || (forever && typed.trim() !== (node ?? name))}
            loading={begin.busy}
            onClick={() => begin.run()}
          >
            {confirm}
          </Button>
        </div>
      </div>
    </Modal>
  );
}

/** The steps that would change something, each with its node. */
export function Steps({ steps }: { readonly steps: Plan['steps'] }) {
  const words = useWords(operationWords);
  const language = useLanguage();
  const { shown, filter, more } = useLongList(steps, {
    textOf: ({ id, title }) => `${id} ${wordsOf(title, language)}`,
  });
  if (steps.length === 0) return <p role="status">{words.nothing}</p>;
  return (
    <>
      <h3>{words.steps}</h3>
      {filter}
      <ol aria-label={words.steps}>
        {shown.map(({ id, title, risk }) => (
          <li key={id}>
            <span className="mono">{id.slice(title.length + 1)}</span> {wordsOf(title, language)}{' '}
            {risk === 'irreversible' && <span className="chip warn">{words.forever}</span>}
          </li>
        ))}
      </ol>
      {more}
    </>
  );
}
