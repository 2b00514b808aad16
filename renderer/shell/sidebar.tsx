import { runTitles } from '../../shared/operations/requests.ts';
import { consoleWords } from '../locales/console.ts';
import { useLanguage, useWords } from '../locales/language.tsx';
import { shell } from '../locales/shell.ts';
import { consolePageNames, consolePages, isConsolePage } from '../router/console-pages.ts';
import { hashOf, type ScreenName } from '../router/route.ts';
import { useCluster } from '../store/use-cluster.tsx';
import { wasBegun } from '../store/was-begun.ts';
import { runState } from './step-state.ts';
import { WizardSteps } from './wizard-steps.tsx';

interface Props {
  readonly dir: string;
  /** Undefined for the overview. */
  readonly current: ScreenName | undefined;
}

/** The wizard's steps until the cluster is deployed, and from then on the pages of its console. */
export function Sidebar(props: Props) {
  const words = useWords(shell);
  const summary = useCluster((state) => state.summary);
  const isSurvey = useCluster(({ draft }) => draft.purpose === 'survey');
  if (summary.stands) return <ConsolePages {...props} />;
  const hasPast = wasBegun(summary) || summary.condition !== undefined;
  const beside = isSurvey ? [] : hasPast ? ([undefined, 'backups', 'security', 'history'] as const) : (['security'] as const);
  return (
    <nav className="rail" aria-label={isSurvey ? words.surveyRail : words.rail}>
      <WizardSteps {...props} />
      {beside.map((step) => (
        <Page key={step ?? ''} {...props} step={step} />
      ))}
    </nav>
  );
}

const settings = ['network', 'nodes', 'package', 'checks', 'confirm'] as const;

function ConsolePages(props: Props) {
  const { dir, current } = props;
  const words = useWords(consoleWords);
  const { stepState } = useWords(shell);
  const language = useLanguage();
  const summary = useCluster((state) => state.summary);
  const lost = useCluster((state) => state.lost);
  const state = runState({ summary, lost });
  const inSettings = settings.some((step) => step === current);
  return (
    <nav className="rail" aria-label={words.rail}>
      {[undefined, ...consolePageNames.filter((name) => name !== 'history')].map((step) => (
        <Page key={step ?? ''} {...props} step={step} />
      ))}
      <a className="page" href={hashOf({ page: 'cluster', dir, step: 'network' })}>
        {words.settings}
      </a>
      {inSettings && settings.map((step) => <Page key={step} {...props} step={step} below={words.settingsPages[step]} />)}
      <Page {...props} step="history" />
      <Page {...props} step="hand-over" />
      {summary.run !== undefined && (
        <a
          className="page latest-run"
          href={hashOf({ page: 'cluster', dir, step: 'deploy' })}
          aria-current={current === 'deploy' ? 'page' : undefined}
          data-state={state}
        >
          <span>
            {words.latestRun}
            <small>
              {runTitles({ ...summary.run, nodes: [] }, language).name} · {stepState[state]}
            </small>
          </span>
        </a>
      )}
    </nav>
  );
}

/** @param below its name as a part of the settings */
function Page({ dir, current, step, below }: Props & { readonly step: ScreenName | undefined; readonly below?: string }) {
  const words = useWords(shell);
  const language = useLanguage();
  const title =
    step === undefined ? words.overview : isConsolePage(step) ? consolePages[step].title[language] : words.steps[step];
  return (
    <a
      className={below === undefined ? 'page' : 'page below'}
      href={hashOf({ page: 'cluster', dir, step })}
      aria-current={current === step ? 'page' : undefined}
    >
      {below ?? title}
    </a>
  );
}
