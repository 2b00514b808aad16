import { Button, Checkbox, Modal } from '@mantine/core';
import { useState } from 'react';
import { listFaults } from '../../../shared/cluster/health-report.ts';
import type { OperationPreview } from '../../../shared/contract/operations.ts';
import { explainForUi, type Problem } from '../../../shared/problems/problem.ts';
import { useAction } from '../../api/use-action.ts';
import { useStream } from '../../api/use-stream.ts';
import { useLongList } from '../../components/long-list.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Prose } from '../../components/prose.tsx';
import { groupByKey } from '../../components/group-by-key.ts';
import { Loading } from '../../components/states.tsx';
import { formatNameList } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { operationDialogMessages } from '../../locales/operations.ts';
import { commonMessages } from '../../locales/shared.ts';
import { goTo } from '../../router/use-route.tsx';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import { useLiveStatus } from '../../store/use-live-status.ts';
import { Steps, Warnings as WarningCards } from '../operations/plan-details.tsx';
import { repairDialogMessages } from './words.ts';
import { ImpactSummary } from '../../components/impact.tsx';

type Plan = Extract<OperationPreview, { type: 'plan' }>;

const isEdit = ({ code }: Problem): boolean => code === 'drift.file-edited';
const isFinding = ({ code }: Problem): boolean => /^(health|drift|etcd)\./.test(code);

/** Shows what a repair would do, with the manual edits that it keeps or discards, and starts it. */
export function RepairDialog({ close }: { readonly close: () => void }) {
  const messages = useMessages(repairDialogMessages);
  const activityLabels = useMessages(operationDialogMessages).activities;
  const common = useMessages(commonMessages);
  const store = useClusterStore();
  const dir = useCluster(({ summary }) => summary.dir);
  const [discardEdits, setDiscardEdits] = useState(false);
  const [attempt, setAttempt] = useState(0);
  // the engine's current activity; it starts by connecting to the hosts ('reach')
  const [activity, setActivity] = useState<keyof typeof activityLabels>('reach');
  const [plan, setPlan] = useState<Plan | undefined>(undefined);
  const preview = useStream(
    `${attempt} ${String(discardEdits)}`,
    (engine, signal) => engine['repair.preview']({ dir, discardEdits }, signal),
    (item) => {
      if (item.type === 'doing') setActivity(item.what);
      else if (item.type === 'question') store.getState().showQuestion(item.question);
      else setPlan(item);
    },
  );
  const startRepair = useAction(async (engine, signal) => {
    await store.getState().flush();
    await engine['repair.begin']({ dir, discardEdits }, signal);
    await store.getState().reload();
    close();
    goTo({ page: 'cluster', dir, step: 'deploy' });
  });
  const pendingSteps = plan?.steps.filter(({ satisfied }) => !satisfied) ?? [];
  const hasWork = pendingSteps.some(({ risk }) => risk !== 'read-only');
  const health = useLiveStatus().snapshot?.status.health;
  const needsManualFix = health !== undefined && listFaults(health).length > 0;
  return (
    <Modal opened onClose={close} title={messages.title} size="xl">
      <div className="stack">
        {hasWork && plan?.impact && <ImpactSummary impact={plan.impact} />}
        <p className="quiet">{messages.lead}</p>
        <Checkbox
          label={messages.discard}
          description={messages.discardLead}
          checked={discardEdits}
          onChange={({ currentTarget: { checked } }) => {
            setPlan(undefined);
            setDiscardEdits(checked);
          }}
        />
        {preview.state === 'failed' && <ProblemList problems={preview.problems} retry={() => setAttempt(attempt + 1)} />}
        {plan === undefined && preview.state !== 'failed' && <Loading label={`${activityLabels[activity]}…`} />}
        {plan !== undefined && <Warnings problems={plan.warnings.map(({ problem }) => problem)} discardEdits={discardEdits} />}
        {plan !== undefined &&
          (hasWork ? (
            <Steps steps={pendingSteps} total={plan.steps.length} />
          ) : (
            <p role="status">{needsManualFix ? messages.needsManualFix : messages.nothing}</p>
          ))}
        <ProblemList problems={startRepair.problems} />
        <div className="dialog-actions">
          <Button variant="default" onClick={close}>
            {common.cancel}
          </Button>
          <Button
            {...(discardEdits && { color: 'red' })}
            disabled={!hasWork}
            loading={startRepair.busy}
            onClick={() => startRepair.run()}
          >
            {discardEdits ? messages.confirmDiscard : messages.confirm}
          </Button>
        </div>
      </div>
    </Modal>
  );
}

function Warnings({ problems, discardEdits }: { readonly problems: readonly Problem[]; readonly discardEdits: boolean }) {
  const messages = useMessages(repairDialogMessages);
  // the engine reports an edit twice: as a finding, and with its diff
  const edits = groupByKey(problems.filter(isEdit), ({ host, params }) => [host, params]).map(
    (group) => group.find(({ evidence }) => evidence !== undefined) ?? group[0],
  );
  const findings = problems.filter((one) => isFinding(one) && !isEdit(one));
  return (
    <>
      <WarningCards problems={problems.filter((one) => !isFinding(one))} />
      <FindingList title={discardEdits ? messages.discarded : messages.kept} problems={edits} />
      <FindingList title={messages.findings} problems={findings} />
    </>
  );
}

/** One line for all hosts with the same finding; an edit has its diff below. */
function FindingList({ title, problems }: { readonly title: string; readonly problems: readonly Problem[] }) {
  const messages = useMessages(repairDialogMessages);
  const language = useLanguage();
  const groups = groupByKey(problems, (one) => [one.code, one.params, isEdit(one) && one.evidence]);
  const { visibleRows, filter, showMore } = useLongList(groups, { limit: 5 });
  if (groups.length === 0) return null;
  return (
    <>
      <h3>{title}</h3>
      {filter}
      <ul className="repair-found" aria-label={title}>
        {visibleRows.map((group, index) => {
          const [problem] = group;
          const { what, found } = explainForUi(problem, language);
          const hosts = [...new Set(group.flatMap(({ host }) => host ?? []))];
          const diff = (problem.evidence ?? []).filter((line) => line !== '');
          return (
            <li key={index}>
              <span className="mono">{formatNameList(hosts, language)}</span>{' '}
              {isEdit(problem) ? (
                <>
                  <code>{found}</code>
                  {diff.length > 0 ? <Diff lines={diff} /> : <div className="quiet">{messages.noDiff}</div>}
                </>
              ) : (
                <>
                  <strong>{what}</strong>{' '}
                  <span className="quiet">
                    <Prose text={found} />
                  </span>
                </>
              )}
            </li>
          );
        })}
      </ul>
      {showMore}
    </>
  );
}

const Diff = ({ lines }: { readonly lines: readonly string[] }) => (
  <pre className="listing diff" tabIndex={0}>
    {lines.map((line, index) => (
      <span key={index} className={line.startsWith('+') ? 'added' : line.startsWith('-') ? 'removed' : undefined}>
        {line}
        {'\n'}
      </span>
    ))}
  </pre>
);
