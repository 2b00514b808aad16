import { Button, SegmentedControl } from '@mantine/core';
import { startTransition, useDeferredValue, useMemo, useState } from 'react';
import { unacceptedBlockers } from '../../../shared/preflight/accept.ts';
import { fixesOf } from '../../../shared/preflight/fixes.ts';
import { Unreached } from '../../components/unreached.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { saveText } from '../../components/save-file.ts';
import { Screen } from '../../components/screen.tsx';
import { Blank } from '../../components/states.tsx';
import { checksWords } from '../../locales/checks.ts';
import { useWords } from '../../locales/language.tsx';
import { shared } from '../../locales/shared.ts';
import { shell } from '../../locales/shell.ts';
import { steps } from '../../locales/steps.ts';
import { goTo } from '../../router/use-route.tsx';
import { useAccepted } from '../../store/accepted.ts';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import { type Findings, findingsOf, useSpec } from '../../store/use-spec.ts';
import { AcceptDialog } from './accept-dialog.tsx';
import { Checked } from './checked.tsx';
import { ConnectionMatrix } from './connection-matrix.tsx';
import { DraftWrong } from './draft-wrong.tsx';
import { FindingGroups } from './finding-groups.tsx';
import { FixDialog } from './fix-dialog.tsx';
import { type Alike, alike, groupFindings, type Grouping, type Weight, weightOf } from './group-findings.ts';
import { CleanReturned } from '../confirm/clean-returned.tsx';

/** Every finding as a card: what was found, what it means, what to do. Some can be accepted. */
export function Checks() {
  const words = useWords(steps);
  const named = useWords(checksWords);
  const common = useWords(shared);
  const titles = useWords(shell).steps;
  const store = useClusterStore();
  const drafted = useSpec();
  const hosts = useDeferredValue(useCluster((state) => state.hosts));
  const bundle = useCluster((state) => state.bundle);
  const summary = useCluster((state) => state.summary);
  const record = useCluster((state) => state.record);
  const draft = useCluster((state) => state.draft);
  const accepted = useAccepted();
  const surveying = useCluster((state) => state.surveying);
  const surveyProblems = useCluster((state) => state.surveyProblems);
  const [grouping, setGrouping] = useState<Grouping>('severity');
  const [fixing, setFixing] = useState(false);
  const [accepting, setAccepting] = useState<Alike | undefined>(undefined);
  const spec = 'spec' in drafted ? drafted.spec : undefined;
  const { findings, unknown, lacking, details } = useMemo(
    () => (spec === undefined ? nothingFound : findingsOf(spec, { hosts, bundle, summary, record })),
    [spec, hosts, bundle, summary, record],
  );
  const { unmade, byItself, xray } = useMemo(details, [details]);
  const failed = [...hosts.values()].flatMap((host) => (host.state === 'failed' ? host.problems : []));
  const blockers = alike(unacceptedBlockers(findings, accepted), accepted);
  const weighing = (weight: Weight) => alike(findings, accepted).filter(([one]) => weightOf(one, accepted) === weight);
  const [warnings, taken] = [weighing('warning'), weighing('accepted')];

  const survey = (only?: readonly string[]) => {
    if ('text' in drafted) void store.getState().survey(drafted.text, only);
  };
  const known = (spec?.nodes.length ?? 0) - unknown.length;
  const notReached = unknown.filter((name) => hosts.get(name)?.state === 'failed').length;
  const notAsked = unknown.length - notReached;
  const fixes = useMemo(() => {
    const facts = [...hosts].flatMap(([name, host]) => (host.state === 'known' ? [[name, host.facts] as const] : []));
    return fixesOf(findings, draft, new Map(facts));
  }, [findings, draft, hosts]);
  const ready = spec !== undefined && bundle.state === 'open' && lacking.length === 0 && blockers.length === 0;
  const lost = lacking.filter((name) => hosts.get(name)?.state === 'failed').length;
  const why =
    bundle.state !== 'open'
      ? words.packageFirst
      : lost > 0
        ? words.notReached(lost)
        : lacking.length > 0
          ? words.unknown(lacking.length)
          : blockers.length > 0
            ? words.blocked
            : undefined;
  // the most useful next action: missing facts are needed before findings can be resolved
  const first = ready ? 'go-on' : unknown.length === 0 && fixes.length > 0 ? 'fix' : 'check';

  return (
    <Screen
      title={titles.checks}
      lead={words.checksLead}
      aside={
        <SegmentedControl
          size="xs"
          aria-label={words.groupBy}
          value={grouping}
          onChange={(to) => startTransition(() => setGrouping(to))}
          data={[
            { value: 'severity' as const, label: words.bySeverity },
            { value: 'host' as const, label: words.byHost },
            { value: 'check' as const, label: words.byCheck },
          ]}
        />
      }
      why={why}
      actions={
        <>
          {'text' in drafted && (
            <Button variant="subtle" onClick={() => saveText('cluster.yaml', 'application/yaml', drafted.text)}>
              {named.saveForSite}
            </Button>
          )}
          <Button
            variant={first === 'check' ? 'filled' : 'default'}
            loading={surveying}
            disabled={spec === undefined}
            onClick={() => survey()}
          >
            {known > 0 ? words.checkAll : words.checkNow}
          </Button>
          <Button
            variant={first === 'go-on' ? 'filled' : 'default'}
            disabled={!ready}
            onClick={() => goTo({ page: 'cluster', dir: summary.dir, step: 'confirm' })}
          >
            {common.next}
          </Button>
        </>
      }
    >
      {'problems' in drafted && <DraftWrong problems={drafted.problems} />}
      {known > 0 && (
        <div className="counts" role="status">
          {notReached > 0 && <span className="chip bad">{words.notReached(notReached)}</span>}
          <span className={blockers.length > 0 ? 'chip bad' : ready ? 'chip ok' : 'chip'}>{words.blockers(blockers.length)}</span>
          <span className={warnings.length > 0 ? 'chip warn' : 'chip'}>{words.warnings(warnings.length)}</span>
          {taken.length > 0 && <span className="chip">{words.acceptedCount(taken.length)}</span>}
          {notAsked > 0 && <span className="chip">{words.unknown(notAsked)}</span>}
          {findings.length + byItself.length > 0 && (
            <Button className="end" size="xs" variant={first === 'fix' ? 'filled' : 'default'} onClick={() => setFixing(true)}>
              {named.fix(fixes.length)}
            </Button>
          )}
        </div>
      )}
      <ProblemList problems={surveyProblems} />
      <Unreached problems={failed} again={survey} looking={surveying} />
      {spec !== undefined && known === 0 && failed.length === 0 && (
        <Blank title={surveying ? words.checking : words.notYet} lead={words.notYetLead} />
      )}
      {spec !== undefined && known > 0 && findings.length === 0 && failed.length === 0 && unknown.length === 0 && (
        <div className={xray === 'not-tried' ? 'banner' : 'banner ok'} role="status">
          <strong>{xray === 'not-tried' ? words.cleanSoFar : words.clean}</strong>
        </div>
      )}
      <FindingGroups
        groups={groupFindings(findings, grouping, accepted, spec?.nodes.map(({ name }) => name) ?? [])}
        grouping={grouping}
        surveying={surveying}
        survey={survey}
        accept={setAccepting}
      />
      <CleanReturned problems={findings.map(({ problem }) => problem)} />
      {xray && <ConnectionMatrix xray={xray} trying={surveying} tryNow={() => survey()} />}
      {spec !== undefined && known > 0 && unknown.length === 0 && (
        <Checked
          findings={findings}
          accepted={accepted}
          hosts={spec.nodes.map(({ name }) => name)}
          byHost={grouping === 'host'}
          without={unmade}
        />
      )}
      {fixing && <FixDialog fixes={fixes} byItself={byItself} findings={findings} close={() => setFixing(false)} />}
      {accepting !== undefined && <AcceptDialog alike={accepting} close={() => setAccepting(undefined)} />}
    </Screen>
  );
}

const nothingFound: Findings = { findings: [], unknown: [], lacking: [], details: () => ({ unmade: [], byItself: [] }) };
