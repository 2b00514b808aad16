import { useMemo } from 'react';
import { runTitles } from '../../shared/operations/requests.ts';
import { Icon } from '../components/icon.tsx';
import { consoleMessages } from '../locales/console.ts';
import { useLanguage, useMessages } from '../locales/language.tsx';
import { overviewMessages } from '../locales/overview.ts';
import { shellMessages } from '../locales/shell.ts';
import { consolePageNames, consolePages, isConsolePage, pageGroups } from '../router/console-pages.ts';
import { bundleStep, routeToHash, type ScreenName } from '../router/route.ts';
import { useCluster, useIsAdopted } from '../store/use-cluster.tsx';
import { isClusterDeployed, hasDeploymentStarted } from '../store/cluster.ts';
import { listUnappliedChanges } from '../store/pending.ts';
import { useIsOutdated, useLiveStatus } from '../store/use-live-status.ts';
import type { IconName } from '../theme/icons.ts';
import { countProblems, type ProblemCount } from './problem-counts.ts';
import { hasAdoptedScreen } from './screens.ts';
import { runState } from './step-state.ts';
import { WizardSteps } from './wizard-steps.tsx';

interface Props {
  readonly dir: string;
  /** Undefined for the overview. */
  readonly current: ScreenName | undefined;
}

/** The wizard's steps until the cluster is deployed, and from then on the pages of its console. */
export function Sidebar(props: Props) {
  const messages = useMessages(shellMessages);
  const summary = useCluster((state) => state.summary);
  // a survey only probes hosts and deploys nothing
  const isSurvey = useCluster(({ draft }) => draft.purpose === 'survey');
  if (isClusterDeployed(summary)) return <ConsolePages {...props} />;
  const hasHistory = hasDeploymentStarted(summary) || summary.condition !== undefined;
  // `undefined` is the overview page
  const extraPages = isSurvey
    ? []
    : hasHistory
      ? ([undefined, 'backups', 'security', 'history'] as const)
      : (['security'] as const);
  return (
    <nav className="rail" aria-label={isSurvey ? messages.surveySidebarLabel : messages.deploySidebarLabel}>
      <WizardSteps {...props} />
      {extraPages.map((step) => (
        <Page key={step ?? ''} {...props} step={step} />
      ))}
    </nav>
  );
}

/** The wizard steps listed under Settings. */
const settingsSteps = ['network', 'nodes', bundleStep, 'checks', 'confirm'] as const;

function ConsolePages(props: Props) {
  const { dir, current } = props;
  const messages = useMessages(consoleMessages);
  const { stepState } = useMessages(shellMessages);
  const language = useLanguage();
  const summary = useCluster((state) => state.summary);
  const isDisconnected = useCluster((state) => state.isDisconnected);
  const state = runState({ summary, isDisconnected });
  const { groups } = useMessages(overviewMessages);
  const status = useLiveStatus().snapshot?.status;
  const isStale = useIsOutdated();
  const failingWorkloads = useCluster((cluster) => cluster.failingWorkloads ?? 0);
  const pendingCount = useCluster((cluster) => listUnappliedChanges(cluster).length);
  const counts = useMemo(
    () => (status && !isStale ? countProblems(status, failingWorkloads) : {}),
    [status, isStale, failingWorkloads],
  );
  const inSettings = !summary.adopted && settingsSteps.some((step) => step === current);
  return (
    <nav className="rail" aria-label={messages.sidebarLabel}>
      <Page {...props} step={undefined} problems={counts.overview} />
      {pageGroups.map((group) => (
        <div key={group} role="group" aria-label={groups[group]}>
          <p className="group" aria-hidden>
            {groups[group]}
          </p>
          {consolePageNames
            .filter((name) => consolePages[name].group === group)
            .map((step) => (
              <Page key={step} {...props} step={step} problems={counts[step]} />
            ))}
          {group === 'maintain' && (
            <>
              <Entry
                href={routeToHash({ page: 'cluster', dir, step: 'network' })}
                icon="sliders"
                isUnavailable={summary.adopted === true}
                title={messages.settings}
                problems={{ count: pendingCount, tone: 'warn' }}
              />
              {inSettings &&
                settingsSteps.map((step) => (
                  <a
                    key={step}
                    className="page below"
                    href={routeToHash({ page: 'cluster', dir, step })}
                    aria-current={current === step ? 'page' : undefined}
                  >
                    {messages.settingsPages[step]}
                  </a>
                ))}
            </>
          )}
          {group === 'audit' && <Page {...props} step="hand-over" />}
        </div>
      ))}
      {summary.run !== undefined && (
        <a
          className="page latest-run"
          href={routeToHash({ page: 'cluster', dir, step: 'deploy' })}
          aria-current={current === 'deploy' ? 'page' : undefined}
          data-state={state}
        >
          <Icon name="play" />
          <span>
            {messages.latestRun}
            <small>
              {runTitles({ ...summary.run, nodes: [] }, language).name} · {stepState[state]}
            </small>
          </span>
        </a>
      )}
    </nav>
  );
}

function Page({
  dir,
  current,
  step,
  problems,
}: Props & { readonly step: ScreenName | undefined } & Pick<EntryProps, 'problems'>) {
  const messages = useMessages(shellMessages);
  const language = useLanguage();
  const [title, icon]: [string, IconName] =
    step === undefined
      ? [messages.overview, 'overview']
      : isConsolePage(step)
        ? [consolePages[step].title[language], consolePages[step].icon]
        : [messages.steps[step], 'document'];
  const isUnavailable = useIsAdopted() && step !== undefined && !hasAdoptedScreen(step);
  return (
    <Entry
      href={routeToHash({ page: 'cluster', dir, step })}
      isCurrent={current === step}
      {...{ title, icon, problems, isUnavailable }}
    />
  );
}

interface EntryProps {
  readonly href: string;
  readonly title: string;
  readonly icon: IconName;
  readonly isCurrent?: boolean;
  /** The page then only says why. */
  readonly isUnavailable?: boolean;
  readonly problems?: ProblemCount | undefined;
}

/** A link of the sidebar. Its count is a description, so that its name does not change. */
function Entry({
  href,
  title,
  icon,
  isCurrent = false,
  isUnavailable = false,
  problems: { count, tone } = { count: 0, tone: '' },
}: EntryProps) {
  const { openItems } = useMessages(overviewMessages);
  const { notForAdopted } = useMessages(shellMessages);
  const description = isUnavailable ? notForAdopted : count > 0 ? openItems(count) : undefined;
  return (
    <a
      className={isUnavailable ? 'page unavailable' : 'page'}
      href={href}
      aria-current={isCurrent ? 'page' : undefined}
      aria-description={description}
      title={isUnavailable ? notForAdopted : undefined}
    >
      <Icon name={icon} />
      <span>{title}</span>
      {count > 0 && (
        <span className={`count number ${tone}`} title={description} aria-hidden>
          {count}
        </span>
      )}
    </a>
  );
}
