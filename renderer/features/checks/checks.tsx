import { Button, SegmentedControl } from '@mantine/core';
import { startTransition, useDeferredValue, useMemo, useState } from 'react';
import { unacceptedBlockers } from '../../../shared/preflight/accept.ts';
import { suggestFixes } from '../../../shared/preflight/fixes.ts';
import { UnreachableHosts } from '../../components/unreachable-hosts.tsx';
import { ProblemCard, ProblemList } from '../../components/problem-card.tsx';
import { saveText } from '../../components/save-file.ts';
import { Screen } from '../../components/screen.tsx';
import { EmptyState } from '../../components/states.tsx';
import { checksMessages } from '../../locales/checks.ts';
import { useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';
import { shellMessages } from '../../locales/shell.ts';
import { wizardMessages } from '../../locales/wizard.ts';
import { goTo } from '../../router/use-route.tsx';
import { useAccepted } from '../../store/accepted.ts';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import { type PreflightResult, runPreflightChecks, useSpec } from '../../store/use-spec.ts';
import { AcceptDialog } from './accept-dialog.tsx';
import { CheckResultsTable } from './results-table.tsx';
import { ConnectionMatrix } from './connection-matrix.tsx';
import { DraftErrors } from './draft-errors.tsx';
import { FindingGroups } from './finding-groups.tsx';
import { FixDialog } from './fix-dialog.tsx';
import {
  type IdenticalFindings,
  groupIdenticalFindings,
  groupFindings,
  type Grouping,
  type EffectiveSeverity,
  effectiveSeverity,
} from './group-findings.ts';
import { CleanRemovedHostsButton } from '../confirm/clean-removed-hosts.tsx';
import { checkEndOfLife } from '../../../shared/problems/end-of-life.ts';

/** The preflight screen: a card for each finding, with its consequences and remedies. Some blockers can be accepted. */
export function Checks() {
  const messages = useMessages(wizardMessages);
  const checksLabels = useMessages(checksMessages);
  const common = useMessages(commonMessages);
  const titles = useMessages(shellMessages).steps;
  const store = useClusterStore();
  const draftSpec = useSpec();
  const hosts = useDeferredValue(useCluster((state) => state.hosts));
  const bundle = useCluster((state) => state.bundle);
  const summary = useCluster((state) => state.summary);
  const record = useCluster((state) => state.record);
  const draft = useCluster((state) => state.draft);
  const accepted = useAccepted();
  const isProbing = useCluster((state) => state.surveying);
  const probeProblems = useCluster((state) => state.surveyProblems);
  const [grouping, setGrouping] = useState<Grouping>('severity');
  const [isFixDialogOpen, setFixDialogOpen] = useState(false);
  const [findingsToAccept, setFindingsToAccept] = useState<IdenticalFindings | undefined>(undefined);
  const spec = 'spec' in draftSpec ? draftSpec.spec : undefined;
  const {
    findings,
    uncheckedHosts,
    uncheckedRequiredHosts: missingHosts,
    details,
  } = useMemo(
    () => (spec === undefined ? noFindings : runPreflightChecks(spec, { hosts, bundle, summary, record })),
    [spec, hosts, bundle, summary, record],
  );
  const { skippedChecks, inapplicableChecks, autoFixes, connectivity } = useMemo(details, [details]);
  const hostProblems = [...hosts.values()].flatMap((host) => (host.state === 'failed' ? host.problems : []));
  const blockers = groupIdenticalFindings(unacceptedBlockers(findings, accepted), accepted);
  const groupsWithSeverity = (severity: EffectiveSeverity) =>
    groupIdenticalFindings(findings, accepted).filter(([one]) => effectiveSeverity(one, accepted) === severity);
  const [warnings, acceptedGroups] = [groupsWithSeverity('warning'), groupsWithSeverity('accepted')];
  const [now] = useState(() => new Date());
  // practice has no other version to choose
  const endOfLife = spec && !summary.practice ? checkEndOfLife(spec.kubernetes.version, now) : undefined;
  const warningCount = warnings.length + (endOfLife ? 1 : 0);

  // without names, all hosts are probed
  const probeHosts = (hostNames?: readonly string[]) => {
    if ('text' in draftSpec) void store.getState().survey(draftSpec.text, hostNames);
  };
  const checkedCount = (spec?.nodes.length ?? 0) - uncheckedHosts.length;
  const unreachableCount = uncheckedHosts.filter((name) => hosts.get(name)?.state === 'failed').length;
  const unprobedCount = uncheckedHosts.length - unreachableCount;
  const fixes = useMemo(() => {
    const facts = [...hosts].flatMap(([name, host]) => (host.state === 'probed' ? [[name, host.facts] as const] : []));
    return suggestFixes(findings, draft, new Map(facts));
  }, [findings, draft, hosts]);
  const canContinue = spec !== undefined && bundle.state === 'open' && missingHosts.length === 0 && blockers.length === 0;
  const unreachableRequired = missingHosts.filter((name) => hosts.get(name)?.state === 'failed').length;
  const actionHint =
    bundle.state !== 'open'
      ? messages.bundleFirst
      : unreachableRequired > 0
        ? messages.unreachableCount(unreachableRequired)
        : missingHosts.length > 0
          ? messages.uncheckedCount(missingHosts.length)
          : blockers.length > 0
            ? messages.blocked
            : undefined;
  // the most useful next action: missing facts are needed before findings can be resolved
  const primaryAction = canContinue ? 'continue' : uncheckedHosts.length === 0 && fixes.length > 0 ? 'fix' : 'check';

  return (
    <Screen
      title={titles.checks}
      lead={messages.checksLead}
      headerExtra={
        <SegmentedControl
          size="xs"
          aria-label={messages.groupBy}
          value={grouping}
          onChange={(to) => startTransition(() => setGrouping(to))}
          data={[
            { value: 'severity' as const, label: messages.bySeverity },
            { value: 'host' as const, label: messages.byHost },
            { value: 'check' as const, label: messages.byCheck },
          ]}
        />
      }
      actionHint={actionHint}
      actions={
        <>
          {'text' in draftSpec && (
            <Button variant="subtle" onClick={() => saveText('cluster.yaml', 'application/yaml', draftSpec.text)}>
              {checksLabels.saveForSite}
            </Button>
          )}
          <Button
            variant={primaryAction === 'check' ? 'filled' : 'default'}
            loading={isProbing}
            disabled={spec === undefined}
            onClick={() => probeHosts()}
          >
            {checkedCount > 0 ? messages.checkAll : messages.checkNow}
          </Button>
          <Button
            variant={primaryAction === 'continue' ? 'filled' : 'default'}
            disabled={!canContinue}
            onClick={() => goTo({ page: 'cluster', dir: summary.dir, step: 'confirm' })}
          >
            {common.next}
          </Button>
        </>
      }
    >
      {'problems' in draftSpec && <DraftErrors problems={draftSpec.problems} />}
      {checkedCount > 0 && (
        <div className="counts" role="status">
          {unreachableCount > 0 && <span className="chip bad">{messages.unreachableCount(unreachableCount)}</span>}
          <span className={blockers.length > 0 ? 'chip bad' : canContinue ? 'chip ok' : 'chip'}>
            {messages.blockers(blockers.length)}
          </span>
          <span className={warningCount > 0 ? 'chip warn' : 'chip'}>{messages.warnings(warningCount)}</span>
          {acceptedGroups.length > 0 && <span className="chip">{messages.acceptedCount(acceptedGroups.length)}</span>}
          {unprobedCount > 0 && <span className="chip">{messages.uncheckedCount(unprobedCount)}</span>}
          {findings.length + autoFixes.length > 0 && (
            <Button
              className="end"
              size="xs"
              variant={primaryAction === 'fix' ? 'filled' : 'default'}
              onClick={() => setFixDialogOpen(true)}
            >
              {checksLabels.fix(fixes.length)}
            </Button>
          )}
        </div>
      )}
      <ProblemList problems={probeProblems} />
      <UnreachableHosts problems={hostProblems} onRetry={probeHosts} isRetrying={isProbing} />
      {spec !== undefined && checkedCount === 0 && hostProblems.length === 0 && (
        <EmptyState title={isProbing ? messages.checking : messages.notChecked} lead={messages.notCheckedLead} />
      )}
      {spec !== undefined &&
        checkedCount > 0 &&
        findings.length === 0 &&
        hostProblems.length === 0 &&
        uncheckedHosts.length === 0 && (
          <div className={connectivity === 'not-tried' || endOfLife ? 'banner' : 'banner ok'} role="status">
            <strong>{connectivity === 'not-tried' ? messages.noHostFindings : messages.clean}</strong>
          </div>
        )}
      <FindingGroups
        groups={groupFindings(findings, grouping, accepted, spec?.nodes.map(({ name }) => name) ?? [])}
        grouping={grouping}
        surveying={isProbing}
        survey={probeHosts}
        accept={setFindingsToAccept}
      />
      {endOfLife && checkedCount > 0 && <ProblemCard problem={endOfLife} severity="warning" />}
      <CleanRemovedHostsButton problems={findings.map(({ problem }) => problem)} />
      {connectivity && <ConnectionMatrix connectivity={connectivity} isTesting={isProbing} onTest={() => probeHosts()} />}
      {spec !== undefined && checkedCount > 0 && uncheckedHosts.length === 0 && (
        <CheckResultsTable
          findings={findings}
          accepted={accepted}
          hosts={spec.nodes.map(({ name }) => name)}
          byHost={grouping === 'host'}
          skippedChecks={skippedChecks}
          inapplicableChecks={inapplicableChecks}
        />
      )}
      {isFixDialogOpen && (
        <FixDialog fixes={fixes} autoFixes={autoFixes} findings={findings} close={() => setFixDialogOpen(false)} />
      )}
      {findingsToAccept !== undefined && <AcceptDialog group={findingsToAccept} close={() => setFindingsToAccept(undefined)} />}
    </Screen>
  );
}

const noFindings: PreflightResult = {
  findings: [],
  uncheckedHosts: [],
  uncheckedRequiredHosts: [],
  details: () => ({ skippedChecks: [], inapplicableChecks: [], autoFixes: [] }),
};
