import { Button } from '@mantine/core';
import { useDeferredValue, useMemo } from 'react';
import type { HostFacts } from '../../../shared/model/facts.ts';
import { probedAt } from '../../../shared/reports/survey/host.ts';
import { buildSurvey } from '../../../shared/reports/survey/survey.ts';
import { UnreachableHosts } from '../../components/unreachable-hosts.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { EmptyState } from '../../components/states.tsx';
import { formatDayAndTime } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { shellMessages } from '../../locales/shell.ts';
import { wizardMessages } from '../../locales/wizard.ts';
import { surveyPageMessages } from '../../locales/survey.ts';
import { goTo } from '../../router/use-route.tsx';
import { useCluster, useClusterStore, useDraft } from '../../store/use-cluster.tsx';
import { FindingCard } from '../checks/finding-card.tsx';
import { groupIdenticalFindings } from '../checks/group-findings.ts';
import { HostTable } from './host-table.tsx';
import { NewestKubernetes } from './newest-kubernetes.tsx';
import { SurveyFiles } from './survey-files.tsx';
import { bundleStep } from '../../router/route.ts';
import { hasRole } from '../../../shared/spec/draft/row-roles.ts';

/**
 * The results of a survey (a read-only probe of hosts before a bundle is built): each host, possible conflicts, and the usable
 * Kubernetes versions. The results can be saved, or used for a new cluster.
 */
export function Survey() {
  const messages = useMessages(surveyPageMessages);
  const wizardLabels = useMessages(wizardMessages);
  const title = useMessages(shellMessages).steps.survey;
  const language = useLanguage();
  const store = useClusterStore();
  const { dir, uid } = useCluster((state) => state.summary);
  const draft = useDraft((draft) => draft);
  // deferred, so that with hundreds of hosts the checks do not run again after each probe
  const hosts = useDeferredValue(useCluster((state) => state.hosts));
  const surveying = useCluster((state) => state.surveying);
  const surveyProblems = useCluster((state) => state.surveyProblems);
  const { nodes } = draft;
  const facts = useMemo(() => {
    const factsByHost = new Map<string, HostFacts>();
    for (const [name, host] of hosts) if (host.state === 'probed') factsByHost.set(name, host.facts);
    return factsByHost;
  }, [hosts]);
  const survey = useMemo(() => buildSurvey(draft, facts, uid), [draft, facts, uid]);
  const hostProblems = [...hosts.values()].flatMap((host) => (host.state === 'failed' ? host.problems : []));
  const probedCount = nodes.filter(({ name }) => facts.has(name)).length;
  const areAllProbed = nodes.length > 0 && probedCount === nodes.length;
  const toNodes = () => goTo({ page: 'cluster', dir, step: 'nodes' });
  const probe = (only?: readonly string[]) => {
    const { flush, survey: startSurvey } = store.getState();
    // with an empty spec the engine uses the saved draft
    void flush().then(() => startSurvey('', only));
  };
  /** Uses the same nodes for a cluster. Their facts may be old, so the hosts are probed again. */
  const deploy = () => {
    const { edit, flush, refresh, forgetHosts } = store.getState();
    edit((previous) => ({ ...previous, purpose: undefined }));
    forgetHosts([...hosts.keys()]);
    void flush().then(refresh);
    goTo({ page: 'cluster', dir, step: bundleStep });
  };
  const cards = groupIdenticalFindings(survey.findings, []);
  const blockers = cards.filter(([{ severity }]) => severity === 'blocker').length;
  const warnings = cards.length - blockers;
  return (
    <Screen
      title={title}
      lead={messages.lead}
      actionHint={nodes.length > 0 && !areAllProbed ? messages.notAllProbed : undefined}
      actions={
        nodes.length === 0 ? (
          <Button onClick={toNodes}>{messages.toNodes}</Button>
        ) : (
          <>
            <Button variant={areAllProbed ? 'default' : 'filled'} loading={surveying} onClick={() => probe()}>
              {probedCount > 0 ? messages.probeAgain : messages.probe}
            </Button>
            <Button variant={areAllProbed ? 'filled' : 'default'} onClick={deploy}>
              {messages.deploy}
            </Button>
          </>
        )
      }
    >
      <ProblemList problems={surveyProblems} />
      {probedCount === 0 && hostProblems.length === 0 && (
        <EmptyState title={surveying ? wizardLabels.checking : messages.empty} lead={messages.emptyLead} />
      )}
      {probedCount > 0 && (
        <>
          <div className="counts" role="status">
            <span className={areAllProbed ? 'chip ok' : 'chip warn'}>{messages.probedCount(probedCount, nodes.length)}</span>
            <span className={blockers > 0 ? 'chip bad' : 'chip'}>{wizardLabels.blockers(blockers)}</span>
            <span className={warnings > 0 ? 'chip warn' : 'chip'}>{wizardLabels.warnings(warnings)}</span>
            <span className="quiet">
              {messages.probedAt(formatDayAndTime(Math.max(...[...facts.values()].map(probedAt)), language))}
            </span>
          </div>
          <div className="halves even">
            <NewestKubernetes newest={survey.newest} />
            <SurveyFiles survey={survey} disabled={surveying} />
          </div>
          <HostTable nodes={nodes} hosts={hosts} uid={uid} />
        </>
      )}
      <UnreachableHosts problems={hostProblems} onRetry={probe} isRetrying={surveying} />
      {probedCount > 0 && (
        <section className="problems" aria-label={messages.findings}>
          <h2>{messages.findings}</h2>
          {!nodes.some((node) => hasRole(node, 'master')) && <p className="quiet">{messages.noMaster}</p>}
          {survey.findings.length === 0 && <EmptyState title={messages.noFindings} lead={messages.noFindingsLead} />}
          {cards.map((card) => (
            <FindingCard
              key={JSON.stringify([card[0].check, card[0].problem.code, card[0].problem.host, card[0].problem.params])}
              group={card}
              surveying={surveying}
              survey={probe}
            />
          ))}
        </section>
      )}
    </Screen>
  );
}
