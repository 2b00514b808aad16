import { Button, Checkbox, Modal } from '@mantine/core';
import { useState } from 'react';
import { faultsIn } from '../../../shared/cluster/health-report.ts';
import type { OperationPreview } from '../../../shared/contract/operations.ts';
import { explainInWindow, type Problem } from '../../../shared/problems/problem.ts';
import { useAction } from '../../api/use-action.ts';
import { useStream } from '../../api/use-stream.ts';
import { useLongList } from '../../components/long-list.tsx';
import { ProblemCard, ProblemList } from '../../components/problem-card.tsx';
import { Prose } from '../../components/prose.tsx';
import { same } from '../../components/same.ts';
import { Loading } from '../../components/states.tsx';
import { listed } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { operationWords } from '../../locales/operations.ts';
import { shared } from '../../locales/shared.ts';
import { goTo } from '../../router/use-route.tsx';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import { useLive } from '../../store/use-look.ts';
import { Steps } from '../operations/operation-dialog.tsx';
import { repairWords } from './words.ts';

type Plan = Extract<OperationPreview, { type: 'plan' }>;

const isEdit = ({ code }: Problem): boolean => code === 'drift.file-edited';
const isFinding = ({ code }: Problem): boolean => /^(health|drift|etcd)\./.test(code);

/** Shows what a repair would do, with the manual edits that it keeps or discards, and starts it. */
export function RepairDialog({ close }: { readonly close: () => void }) {
  const words = useWords(repairWords);
  const stages = useWords(operationWords).doing;
  const common = useWords(shared);
  const store = useClusterStore();
  const dir = useCluster(({ summary }) => summary.dir);
  const [discardEdits, setDiscardEdits] = useState(false);
  const [round, setRound] = useState(0);
  const [doing, setDoing] = useState<keyof typeof stages>('reach');
  const [plan, setPlan] = useState<Plan | undefined>(undefined);
  const preview = useStream(
    `${round} ${String(discardEdits)}`,
    (engine, signal) => engine['repair.preview']({ dir, discardEdits }, signal),
    (item) => {
      if (item.type === 'doing') setDoing(item.what);
      else if (item.type === 'question') store.getState().ask(item.question);
      else setPlan(item);
    },
  );
  const begin = useAction(async (engine, signal) => {
    await store.getState().flush();
    await engine['repair.begin']({ dir, discardEdits }, signal);
    await store.getState().catchUp();
    close();
    goTo({ page: 'cluster', dir, step: 'deploy' });
  });
  const open = plan?.steps.filter(({ satisfied }) => !satisfied) ?? [];
  const hasWork = open.some(({ risk }) => risk !== 'read-only');
  const health = useLive().seen?.status.health;
  const needsPerson = health !== undefined && faultsIn(health).length > 0;
  return (
    <Modal opened onClose={close} title={words.title} size="xl" closeButtonProps={{ 'aria-label': common.close }}>
      <div className="stack">
        <p>{words.lead}</p>
        <Checkbox
          label={words.discard}
          description={words.discardLead}
          checked={discardEdits}
          onChange={({ currentTarget: { checked } }) => {
            setPlan(undefined);
            setDiscardEdits(checked);
          }}
        />
        {preview.state === 'failed' && <ProblemList problems={preview.problems} retry={() => setRound(round + 1)} />}
        {plan === undefined && preview.state !== 'failed' && <Loading what={`${stages[doing]}…`} />}
        {plan !== undefined && <Warnings problems={plan.warnings.map(({ problem }) => problem)} discardEdits={discardEdits} />}
        {plan !== undefined &&
          (hasWork ? <Steps steps={open} /> : <p role="status">{needsPerson ? words.onlyByHand : words.nothing}</p>)}
        <ProblemList problems={begin.problems} />
        <div className="dialog-actions">
          <Button variant="default" onClick={close}>
            {common.cancel}
          </Button>
          <Button {...(discardEdits && { color: 'red' })} disabled={!hasWork} loading={begin.busy} onClick={() => begin.run()}>
            {discardEdits ? words.confirmDiscard : words.confirm}
          </Button>
        </div>
      </div>
    </Modal>
  );
}

function Warnings({ problems, discardEdits }: { readonly problems: readonly Problem[]; readonly discardEdits: boolean }) {
  const words = useWords(repairWords);
  // the engine names an edit as a finding, and again with its diff
  const edits = same(problems.filter(isEdit), ({ host, params }) => [host, params]).map(
    (alike) => alike.find(({ evidence }) => evidence !== undefined) ?? alike[0],
  );
  const findings = problems.filter((one) => isFinding(one) && !isEdit(one));
  const others = same(
    problems.filter((one) => !isFinding(one)),
    ({ code, params }) => [code, params],
  );
  return (
    <>
      {others.map((alike, at) => (
        <ProblemCard key={at} problem={alike[0]} hosts={alike.flatMap(({ host }) => host ?? [])} severity="warning" />
      ))}
      <Found title={discardEdits ? words.discarded : words.kept} problems={edits} />
      <Found title={words.findings} problems={findings} />
    </>
  );
}

/** One line for all hosts with the same finding; an edit has its diff below. */
function Found({ title, problems }: { readonly title: string; readonly problems: readonly Problem[] }) {
  const words = useWords(repairWords);
  const language = useLanguage();
  const groups = same(problems, (one) => [one.code, one.params, isEdit(one) && one.evidence]);
  const { shown, filter, more } = useLongList(groups, { first: 5 });
  if (groups.length === 0) return null;
  return (
    <>
      <h3>{title}</h3>
      {filter}
      <ul className="repair-found" aria-label={title}>
        {shown.map((alike, at) => {
          const [problem] = alike;
          const { what, found } = explainInWindow(problem, language);
          const hosts = [...new Set(alike.flatMap(({ host }) => host ?? []))];
          const diff = (problem.evidence ?? []).filter((line) => line !== '');
          return (
            <li key={at}>
              <span className="mono">{listed(hosts, language)}</span>{' '}
              {isEdit(problem) ? (
                <>
                  <code>{found}</code>
                  {diff.length > 0 ? <Diff lines={diff} /> : <div className="quiet">{words.noDiff}</div>}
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
      {more}
    </>
  );
}

const Diff = ({ lines }: { readonly lines: readonly string[] }) => (
  <pre className="listing diff" tabIndex={0}>
    {lines.map((line, at) => (
      <span key={at} className={line.startsWith('+') ? 'added' : line.startsWith('-') ? 'removed' : undefined}>
        {line}
        {'\n'}
      </span>
    ))}
  </pre>
);
