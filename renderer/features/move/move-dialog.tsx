import { Button, Checkbox, Group, Modal, NativeSelect, Textarea, TextInput } from '@mantine/core';
import { useEffect, useRef, useState } from 'react';
import { endpointChoices, type EndpointId, resolveEndpoint } from '../../../shared/components/chosen.ts';
import type { OperationPreview } from '../../../shared/contract/operations.ts';
import { nameGuard } from '../../../shared/operations/impact.ts';
import { unusedLines } from '../../../shared/operations/move/address-list.ts';
import type { AnyMoveRequest } from '../../../shared/operations/move/rolling/request.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { useAction } from '../../api/use-action.ts';
import { useStream } from '../../api/use-stream.ts';
import { NameConfirmationInput, ImpactSummary, isConfirmed } from '../../components/impact.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Loading } from '../../components/states.tsx';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { operationDialogMessages } from '../../locales/operations.ts';
import { commonMessages } from '../../locales/shared.ts';
import { goTo } from '../../router/use-route.tsx';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import type { DialogProps } from '../operations/extensions.ts';
import { PlanDetails } from '../operations/plan-details.tsx';
import { moveDialogMessages } from './words.ts';

type Plan = Extract<OperationPreview, { type: 'plan' }>;

/** The options that override a refused plan, each with the codes of the problems that it overrides. */
const overrides = [
  ['skipUnreachable', 'move.worker-missing', 'move.master-missing'],
  ['discardEdits', 'drift.edit-overwritten'],
  ['losePods', 'leave.bare-pods'],
  ['skipBackup', 'backup.required'],
] as const;
const noOverrides = { skipUnreachable: false, discardEdits: false, losePods: false, skipBackup: false };
/** The kinds of endpoint that a cluster can change to, or from. */
const endpointKinds = endpointChoices.filter(({ extraHosts }) => !extraHosts);

/** A prefilled line is there to be continued. */
const moveCaretToEnd = (field: HTMLTextAreaElement | null): void =>
  field?.setSelectionRange(field.value.length, field.value.length);

interface EndpointInput {
  readonly vip: string;
  /** The new kind of endpoint; absent if it is unchanged. */
  readonly endpointKind?: EndpointId | undefined;
  readonly keepOldEndpoint: boolean;
}
const unchangedEndpoint: EndpointInput = { vip: '', keepOldEndpoint: false };

/**
 * The dialog of the `move` operation, which changes the addresses of nodes or of the endpoint: prompts for the new addresses,
 * previews the plan, and starts it. Hosts are contacted only on request.
 */
export function MoveDialog({ dialogRequest, close }: DialogProps<'move'>) {
  const messages = useMessages(moveDialogMessages);
  const { activities, skipBackup } = useMessages(operationDialogMessages);
  const common = useMessages(commonMessages);
  const language = useLanguage();
  const store = useClusterStore();
  const dir = useCluster(({ summary }) => summary.dir);
  const spec = useCluster(({ record }) => record?.spec);
  const [input, setInput] = useState({ list: dialogRequest.list ?? '', skipDrain: false, ...unchangedEndpoint, ...noOverrides });
  const [typedName, setTypedName] = useState('');
  const [attempt, setAttempt] = useState(0);
  // an edit cancels the check, so that a plan is never confirmed for other addresses than the visible ones
  const [check, setCheck] = useState<{
    activity: keyof typeof activities;
    request?: AnyMoveRequest;
    plan?: Plan;
    unused?: number[];
  }>();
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
      else if (item.type === 'unused') update({ unused: item.lines });
      else update(item.type === 'plan' ? { plan: item } : { request: item.request });
    },
  );
  const start = useAction(async (engine, signal, request: AnyMoveRequest) => {
    await store.getState().flush();
    await engine['move.begin']({ dir, request }, signal);
    await store.getState().reload();
    close();
    goTo({ page: 'cluster', dir, step: 'deploy' });
  });
  const { request, plan, unused } = check ?? {};
  const nameConfirmation = plan?.impact && nameGuard(plan.impact, spec?.name ?? '', language);
  const refusals = preview.state === 'failed' ? preview.problems : [];
  const isChecking = check !== undefined && plan === undefined && refusals.length === 0;
  const content = useRef<HTMLDivElement>(null);
  // the impact appears above the fields, which the user may have scrolled to
  useEffect(() => {
    if (plan) content.current?.closest('[role=dialog]')?.scrollTo({ top: 0 });
  }, [plan]);
  return (
    <Modal opened onClose={close} title={messages.title} size={900}>
      <div className="stack" ref={content}>
        {plan?.impact ? <ImpactSummary impact={plan.impact} /> : <p>{messages.lead}</p>}
        <Textarea
          label={messages.list}
          description={messages.listHint}
          placeholder={`${spec?.nodes[0]?.name ?? 'master-1'} 10.78.0.11\n10.77.0.0/24 10.78.0.0/24`}
          classNames={{ input: 'mono' }}
          rows={Math.min(6, Math.max(2, input.list.split('\n').length))}
          spellCheck={false}
          data-autofocus
          value={input.list}
          ref={moveCaretToEnd}
          onChange={({ currentTarget }) => edit({ list: currentTarget.value })}
        />
        {input.list.trim() !== '' && (
          <Checkbox
            label={messages.skipDrain}
            checked={input.skipDrain}
            onChange={({ currentTarget }) => edit({ skipDrain: currentTarget.checked })}
          />
        )}
        {spec !== undefined && <EndpointFields current={spec.endpoint} input={input} edit={edit} />}
        {unused && <p className="banner warn">{unusedLines[language](unused)}</p>}
        <ProblemList problems={refusals} />
        {overrides.map(
          ([option, ...codes]) =>
            refusals.some((refusal) => codes.some((code) => refusal.code === code)) && (
              <Button key={option} variant="default" onClick={() => startCheck({ [option]: true })}>
                {option === 'skipBackup' ? skipBackup : messages[option]}
              </Button>
            ),
        )}
        {isChecking && <Loading label={`${activities[check.activity]}…`} />}
        {plan !== undefined && <PlanDetails plan={plan} />}
        <ProblemList problems={start.problems} />
        <div className="dialog-actions">
          {nameConfirmation && <NameConfirmationInput guard={nameConfirmation} value={typedName} onChange={setTypedName} />}
          <Button variant="default" onClick={close}>
            {common.cancel}
          </Button>
          {request === undefined || plan === undefined ? (
            <Button key="check" disabled={isChecking} onClick={() => startCheck()}>
              {messages.check}
            </Button>
          ) : (
            <Button
              key="confirm"
              disabled={!isConfirmed(nameConfirmation, typedName)}
              loading={start.busy}
              onClick={() => start.run(request)}
            >
              {messages.confirm}
            </Button>
          )}
        </div>
      </div>
    </Modal>
  );
}

interface EndpointFieldsProps {
  readonly current: ClusterSpec['endpoint'];
  readonly input: EndpointInput;
  readonly edit: (change: Partial<EndpointInput>) => void;
}

function EndpointFields({ current, input: { vip, endpointKind, keepOldEndpoint }, edit }: EndpointFieldsProps) {
  const messages = useMessages(moveDialogMessages);
  const language = useLanguage();
  const hasAddress = endpointKind !== undefined || !resolveEndpoint(current).isNodeLocal;
  const chooseKind = (value: string) => {
    const kind = endpointKinds.find(({ id }) => id === value && id !== current.kind);
    edit({ endpointKind: kind?.id, vip: '' });
  };
  if (!endpointKinds.some(({ id }) => id === current.kind)) return null;
  return (
    <>
      <Group grow align="end">
        <NativeSelect
          label={messages.kind}
          data={endpointKinds.map(({ id, name }) => ({ value: id, label: name[language] }))}
          value={endpointKind ?? current.kind}
          onChange={({ currentTarget }) => chooseKind(currentTarget.value)}
        />
        {hasAddress && (
          <TextInput
            label={endpointKind === undefined ? messages.endpoint : messages.address}
            description={
              endpointKinds.find(({ id }) => id === endpointKind)?.addressHint[language] ?? messages.endpointHint(current.address)
            }
            value={vip}
            onChange={({ currentTarget }) => edit({ vip: currentTarget.value })}
          />
        )}
      </Group>
      {(vip !== '' || endpointKind !== undefined) && (
        <Checkbox
          label={messages.keepOldEndpoint}
          checked={keepOldEndpoint}
          onChange={({ currentTarget }) => edit({ keepOldEndpoint: currentTarget.checked })}
        />
      )}
    </>
  );
}
