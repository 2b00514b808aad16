import { runTitles } from '../../shared/operations/requests.ts';
import { consoleMessages } from '../locales/console.ts';
import { useLanguage, useMessages } from '../locales/language.tsx';
import { shellMessages } from '../locales/shell.ts';
import { consolePageNames, consolePages, isConsolePage } from '../router/console-pages.ts';
import { bundleStep, routeToHash, type ScreenName } from '../router/route.ts';
import { useCluster } from '../store/use-cluster.tsx';
import { isClusterDeployed, hasDeploymentStarted } from '../store/cluster.ts';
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
  const inSettings = settingsSteps.some((step) => step === current);
  return (
    <nav className="rail" aria-label={messages.sidebarLabel}>
      {[undefined, ...consolePageNames.filter((name) => name !== 'history')].map((step) => (
        <Page key={step ?? ''} {...props} step={step} />
      ))}
      <a className="page" href={routeToHash({ page: 'cluster', dir, step: 'network' })}>
        {messages.settings}
      </a>
      {inSettings &&
        settingsSteps.map((step) => <Page key={step} {...props} step={step} subLabel={messages.settingsPages[step]} />)}
      <Page {...props} step="history" />
      <Page {...props} step="hand-over" />
      {summary.run !== undefined && (
        <a
          className="page latest-run"
          href={routeToHash({ page: 'cluster', dir, step: 'deploy' })}
          aria-current={current === 'deploy' ? 'page' : undefined}
          data-state={state}
        >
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

/** A sidebar link. `subLabel` is its label as an entry under Settings. */
function Page({ dir, current, step, subLabel }: Props & { readonly step: ScreenName | undefined; readonly subLabel?: string }) {
  const messages = useMessages(shellMessages);
  const language = useLanguage();
  const title =
    step === undefined ? messages.overview : isConsolePage(step) ? consolePages[step].title[language] : messages.steps[step];
  return (
    <a
      className={subLabel === undefined ? 'page' : 'page below'}
      href={routeToHash({ page: 'cluster', dir, step })}
      aria-current={current === step ? 'page' : undefined}
    >
      {subLabel ?? title}
    </a>
  );
}
