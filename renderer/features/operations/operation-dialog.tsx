import { Button, Checkbox, Menu, Modal, TextInput } from '@mantine/core';
import { type ReactNode, useState } from 'react';
import type { Input } from '../../../shared/contract/engine-api.ts';
import type { OperationPlan } from '../../../shared/contract/operations.ts';
import { nextTimeOfDay } from '../../../shared/model/time-of-day.ts';
import { nameGuard } from '../../../shared/operations/impact.ts';
import {
  adoptedFields,
  type DialogRequest,
  dialogRequest,
  isAdoptedOnly,
  worksOnAdopted,
} from '../../../shared/operations/adopted/requests.ts';
import { operationOf, operationRequest, withoutBackup } from '../../../shared/operations/requests.ts';
import { renderChangeRequest } from '../../../shared/reports/change-request.ts';
import type { Engine } from '../../api/engine.tsx';
import { useAction } from '../../api/use-action.ts';
import { useStream } from '../../api/use-stream.ts';
import { NameConfirmationInput, ImpactSummary, isConfirmed } from '../../components/impact.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { saveBytes, saveText } from '../../components/save-file.ts';
import { Loading } from '../../components/states.tsx';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { operationDialogText, operationDialogMessages } from '../../locales/operations.ts';
import { commonMessages } from '../../locales/shared.ts';
import { goTo } from '../../router/use-route.tsx';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import { AcceptSignature } from './accept-signature.tsx';
import { PlanDetails } from './plan-details.tsx';
import { RequestField } from './request-field.tsx';

export { Steps } from './plan-details.tsx';

const connectingToHosts = 'reach';

interface Props {
  readonly request: DialogRequest;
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
  const language = useLanguage();
  const store = useClusterStore();
  const { dir, name, practice, adopted } = useCluster(({ summary }) => summary);
  const [request, setRequest] = useState(initialRequest);
  const [attempt, setAttempt] = useState(0);
  const [activity, setActivity] = useState<keyof typeof messages.activities>(connectingToHosts);
  // the previous plan's impact stays while a changed request is previewed, so that the options do not move
  const [latest, setLatest] = useState<{ readonly key: string; readonly plan: OperationPlan }>();
  const [confirmation, setConfirmation] = useState('');
  const [typedWindowEnd, setWindowEnd] = useState('');
  const isValid = dialogRequest.safeParse(request).success && !('bundle' in request && request.bundle === '');
  const key = isValid ? `${attempt} ${JSON.stringify(request)}` : '';
  // the engine's calls take the operation's request as `order`
  const preview = useStream(
    key,
    (engine, signal) => engine['operations.preview']({ dir, order: request }, signal),
    (item) => {
      if (item.type === 'doing') setActivity(item.what);
      else if (item.type === 'question') store.getState().showQuestion(item.question);
      else setLatest({ key, plan: item });
    },
  );
  const isRefused = preview.state === 'failed';
  const plan = latest?.key === key && !isRefused ? latest.plan : undefined;
  const { stopsAtWindowEnd } = operationOf(request);
  const clusterRequest = isAdoptedOnly(request) ? undefined : request;
  const dialog = clusterRequest && operationOf(clusterRequest).dialog;
  const { operationSwitch, foldedWarnings, offersChangeRequest } = dialog ?? {};
  const effective: readonly string[] | undefined =
    adopted && worksOnAdopted(request.operation) ? adoptedFields[request.operation] : undefined;
  const fields = dialog?.fields?.filter((field) => effective?.includes(field.name) ?? true) ?? [];
  const windowEnd = stopsAtWindowEnd && typedWindowEnd.trim() !== '' ? typedWindowEnd.trim().replace('：', ':') : undefined;
  const isWindowValid = windowEnd === undefined || nextTimeOfDay(windowEnd, new Date(0)) !== undefined;
  const startOperation = useAction(async (engine, signal) => {
    const until = windowEnd === undefined ? undefined : nextTimeOfDay(windowEnd, new Date())?.getTime();
    const input = { dir, order: request, until };
    await store.getState().flush();
    await (start?.(engine, input, signal) ?? engine['operations.begin'](input, signal));
    await store.getState().reload();
    close();
    goTo({ page: 'cluster', dir, step: 'deploy' });
  });
  const change = clusterRequest && { operation: clusterRequest.operation, cluster: name, practice, windowEnd };
  const saveAsWord = useAction(async (engine, signal, planned: OperationPlan) => {
    if (change === undefined) return;
    // the document does not show how files differ, which is most of a large plan
    const steps = planned.steps.map((step) => ({ ...step, changes: [] }));
    const document = await engine['documents.changeRequest']({ ...change, plan: { ...planned, steps }, language }, signal);
    saveBytes(document.name, [document.content]);
  });
  const { title, lead, confirm: confirmLabel } = operationDialogText(request, language);
  const values: Readonly<Record<string, unknown>> = request;
  const refusals = isRefused ? preview.problems.map(({ code }) => code) : [];
  const impact = latest?.plan.impact;
  const nameConfirmation = impact && nameGuard(impact, name, language);
  const hasWork = plan?.steps.some(({ satisfied }) => !satisfied) === true;
  return (
    <Modal opened onClose={close} title={title} size={stopsAtWindowEnd || operationSwitch ? 900 : 'xl'}>
      <div className="stack">
        {impact && <ImpactSummary impact={impact} isStale={plan === undefined} />}
        <p className="quiet">{lead}</p>
        {children}
        <div className="dialog-options">
          {stopsAtWindowEnd && (
            <TextInput
              label={messages.windowEnd}
              description={messages.windowEndHint}
              placeholder="05:30"
              error={!isWindowValid && messages.windowEndInvalid}
              value={typedWindowEnd}
              onChange={(event) => setWindowEnd(event.currentTarget.value)}
            />
          )}
          {fields
            .filter(({ overrides }) => overrides === undefined)
            .map((field) => (
              <RequestField
                key={field.name}
                field={field}
                value={values[field.name]}
                onChange={(value) => setRequest({ ...request, [field.name]: value })}
              />
            ))}
          {operationSwitch && (
            <Checkbox
              className="whole-line"
              label={operationSwitch.label[language]}
              checked={request.operation === operationSwitch.checked}
              disabled={!isValid}
              onChange={(event) => {
                const operation = event.currentTarget.checked ? operationSwitch.checked : operationSwitch.unchecked;
                setRequest(operationRequest.parse({ ...request, operation }));
              }}
            />
          )}
        </div>
        {isRefused && <ProblemList problems={preview.problems} retry={() => setAttempt(attempt + 1)} />}
        {fields
          .filter(({ overrides }) => overrides?.some((code) => refusals.includes(code)))
          .map(({ name: field, label }) => (
            <Button key={field} variant="default" onClick={() => setRequest({ ...request, [field]: true })}>
              {label[language]}
            </Button>
          ))}
        {isRefused && 'bundle' in request && (
          <AcceptSignature
            bundle={request.bundle}
            refusals={preview.problems}
            onAccept={(accepted) => setRequest({ ...request, accepted })}
          />
        )}
        {refusals.includes('backup.required') && (
          <Button variant="default" onClick={() => setRequest(withoutBackup(request))}>
            {messages.skipBackup}
          </Button>
        )}
        {plan === undefined && isValid && !isRefused && <Loading label={`${messages.activities[activity]}…`} />}
        {plan !== undefined && <PlanDetails plan={plan} foldedWarnings={foldedWarnings} />}
        <ProblemList problems={[...startOperation.problems, ...saveAsWord.problems]} />
        <div className="dialog-actions">
          {nameConfirmation && (
            <NameConfirmationInput
              guard={nameConfirmation}
              value={confirmation}
              onChange={setConfirmation}
              takesFocus={children === undefined}
            />
          )}
          {plan !== undefined && change && offersChangeRequest && (
            <Menu>
              <Menu.Target>
                <Button variant="default" disabled={!isWindowValid} loading={saveAsWord.busy}>
                  {messages.saveChangeRequest}
                </Button>
              </Menu.Target>
              <Menu.Dropdown>
                <Menu.Item onClick={() => saveAsWord.run(plan)}>Word (.docx)</Menu.Item>
                <Menu.Item
                  onClick={() =>
                    saveText(`${name}-${request.operation}.md`, 'text/markdown', renderChangeRequest({ ...plan, ...change }))
                  }
                >
                  Markdown (.md)
                </Menu.Item>
              </Menu.Dropdown>
            </Menu>
          )}
          <Button variant="default" onClick={close}>
            {common.cancel}
          </Button>
          <Button
            {...(nameConfirmation && { color: 'red' })}
            disabled={!hasWork || isIncomplete || !isWindowValid || !isConfirmed(nameConfirmation, confirmation)}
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
