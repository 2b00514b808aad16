import { Button } from '@mantine/core';
import { useState } from 'react';
import type { RunSummary } from '../../../shared/contract/runs.ts';
import { titlesOf } from '../../../shared/operations/requests.ts';
import { useCall } from '../../api/use-call.ts';
import { FilesTable, NodesTable, ClusterOverview } from '../../components/hand-over-tables.tsx';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { Screen } from '../../components/screen.tsx';
import { SupportButton } from '../../components/support-button.tsx';
import { StageChips } from '../../components/stage-chips.tsx';
import { Answer, Blank } from '../../components/states.tsx';
import { after } from '../../locales/after.ts';
import { clusterWords } from '../../locales/cluster.ts';
import { deploy } from '../../locales/deploy.ts';
import { moment, span } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { shell } from '../../locales/shell.ts';
import { hashOf, type StepName } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { wasBegun } from '../../store/was-begun.ts';
import { CertificatesInShort } from './certificates-in-short.tsx';
import { CertificatesPanel } from './certificates-panel.tsx';
import { NotifyPanel } from './notify-panel.tsx';
import { RenewDialog } from './renew-dialog.tsx';
import { VaultPanel } from './vault-panel.tsx';

/** The page of a finished cluster: its nodes, runs, certificates, vault and exports. */
export function Cluster() {
  const words = useWords(after);
  const named = useWords(clusterWords);
  const titles = useWords(shell).steps;
  const summary = useCluster((state) => state.summary);
  const { name, dir, stage, stands } = summary;
  const begun = wasBegun(summary);
  // an unfinished renewal has to be completed before anything else
  const [unfinished, setUnfinished] = useState(false);
  const [renewing, setRenewing] = useState(false);
  const renew = () => setRenewing(true);
  const [vault, askVault] = useCall(dir, (engine, signal) => engine['vault.status']({ dir }, signal));
  const hasNoKeys = vault.state === 'answered' && vault.answer.erased !== undefined;
  // erasing the keys takes files away too
  const [asked, again] = useCall(`${dir} ${String(stands)} ${String(hasNoKeys)}`, async (engine, signal) =>
    stands ? engine['handOver.summary']({ dir }, signal) : undefined,
  );
  const known = asked.state === 'answered' ? asked.answer : undefined;
  const facts = known
    ? ([
        [words.endpoint, known.endpoint],
        [words.kubernetes, known.kubernetes],
      ] as const)
    : [];
  const next: StepName = stage === 'survey' ? 'survey' : !begun ? 'package' : stage === 'finished' ? 'hand-over' : 'deploy';
  const goOn = unfinished ? (
    <Button onClick={renew}>{named.goOnRenewing}</Button>
  ) : stage === 'finished' ? undefined : (
    <Button component="a" href={hashOf({ page: 'cluster', dir, step: next })}>
      {words.goOn}
    </Button>
  );
  return (
    <Screen
      title={name}
      aside={
        begun && (
          <span className="buttons">
            <SupportButton />
            <Button size="xs" variant="default" component="a" href={hashOf({ page: 'cluster', dir, step: 'status' })}>
              {titles.status}
            </Button>
          </span>
        )
      }
      actions={goOn}
    >
      <ClusterOverview facts={[[words.stage, <StageChips key="stage" of={summary} />], ...facts, [words.workspace, dir]]} />
      {known && <CertificatesInShort certificates={known.certificates} />}
      <div className={stands ? 'halves' : undefined}>
        <Answer of={asked} again={again}>
          {(answer) => answer && <NodesTable nodes={answer.nodes} />}
        </Answer>
        <Runs dir={dir} />
      </div>
      {begun && <CertificatesPanel dir={dir} looked={setUnfinished} renew={hasNoKeys ? undefined : renew} />}
      <VaultPanel dir={dir} status={vault} again={askVault} />
      <NotifyPanel dir={dir} />
      {known && <FilesTable files={known.files} />}
      {renewing && <RenewDialog dir={dir} goesOn={unfinished} close={() => setRenewing(false)} />}
    </Screen>
  );
}

function Runs({ dir }: { readonly dir: string }) {
  const words = useWords(after);
  const [runs, again] = useCall(dir, (engine, signal) => engine['runs.list']({ dir }, signal));
  return (
    <Panel title={words.runs} flush>
      <Answer of={runs} again={again}>
        {(list) => (list.length === 0 ? <Blank title={words.noRuns} /> : <RunTable dir={dir} runs={list} />)}
      </Answer>
    </Panel>
  );
}

/** The runs of a cluster, the latest first. */
function RunTable({ dir, runs }: { readonly dir: string; readonly runs: readonly RunSummary[] }) {
  const words = useWords(after);
  const language = useLanguage();
  const named = useWords(clusterWords);
  const told = useWords(deploy);
  const latest = useCluster((state) => state.summary.run);
  const standing = (run: RunSummary): RunStanding =>
    latest?.id === run.id && latest.paused === true ? 'paused' : outcomeOf(run);
  const nameOf = ({ operation, variant }: RunSummary) =>
    operation === undefined ? named.openRun : titlesOf(operation, language, variant).name;
  const { shown, filter, more } = useLongList(runs, {
    textOf: (run) => [nameOf(run), moment(run.startedAt, language), words.outcomes[standing(run)]].join(' '),
  });
  return (
    <>
      {filter && <div className="note">{filter}</div>}
      <table className="plain">
        <thead>
          <tr>
            <th>{named.purpose}</th>
            <th>{words.started}</th>
            <th>{words.took}</th>
            <th>{words.outcome}</th>
          </tr>
        </thead>
        <tbody>
          {shown.map((run) => (
            <tr key={run.id}>
              <td>
                <a href={hashOf({ page: 'cluster', dir, ...(run === runs[0] ? { step: 'deploy' } : { run: run.id }) })}>
                  {nameOf(run)}
                </a>
              </td>
              <td className="number">{moment(run.startedAt, language)}</td>
              <td className="number">{run.finishedAt === undefined ? '–' : span(run.finishedAt - run.startedAt, language)}</td>
              <td>
                <span className={`chip ${tone[standing(run)]}`}>{words.outcomes[standing(run)]}</span>{' '}
                {run.skipped !== undefined && <span className="chip warn">{told.skipped(run.skipped.length)}</span>}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {more}
    </>
  );
}

type Outcome = NonNullable<RunSummary['outcome']> | 'live' | 'interrupted';
type RunStanding = Outcome | 'paused';
const tone: Readonly<Record<RunStanding, string>> = {
  success: 'ok',
  failed: 'bad',
  cancelled: 'warn',
  live: 'run',
  paused: 'warn',
  interrupted: 'warn',
};
const outcomeOf = ({ outcome, live }: RunSummary): Outcome => outcome ?? (live ? 'live' : 'interrupted');
