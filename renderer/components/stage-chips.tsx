import type { ClusterSummary, Stage } from '../../shared/contract/clusters.ts';
import { useLanguage, useMessages } from '../locales/language.tsx';
import { welcomeMessages } from '../locales/welcome.ts';
import { lastHealthTone } from './last-health.ts';
import { useNow } from './use-now.ts';
import { clusterStateLabels } from '../../shared/cluster/problems/labels.ts';

/** A cluster's lifecycle stage. `survey`: its hosts are only being probed, with no deployment planned yet. */
type DisplayStage = Stage | 'paused' | 'cancelled';

const tones: Readonly<Record<DisplayStage, string>> = {
  survey: '',
  draft: '',
  running: 'run',
  paused: 'warn',
  interrupted: 'warn',
  cancelled: 'warn',
  failed: 'bad',
  finished: '',
};

/** Chips for a cluster's stage. For a deployed cluster: its last known health, and the latest run if that did not succeed. */
export function StageChips({
  cluster: { stage, stands: isDeployed, run, condition, health },
}: {
  readonly cluster: Pick<ClusterSummary, 'stage' | 'stands' | 'run' | 'condition' | 'health'>;
}) {
  const {
    stage: stageLabels,
    operationStatus: runStatusLabels,
    verdicts,
    wasHealthy,
    neverChecked,
  } = useMessages(welcomeMessages);
  const language = useLanguage();
  const now = useNow(health !== undefined);
  // a `condition` (such as shut down or a paused upgrade) replaces the health; 'deleted' only until the next deployment starts
  if (condition && (condition.kind !== 'deleted' || stage === 'draft'))
    return (
      <span className={condition.kind === 'shut-down' || condition.kind === 'deleted' ? 'chip' : 'chip warn'}>
        {clusterStateLabels[language][condition.kind]}
      </span>
    );
  const isCancelled = stage === 'interrupted' && run?.outcome === 'cancelled';
  const displayStage: DisplayStage = stage === 'running' && run?.paused === true ? 'paused' : isCancelled ? 'cancelled' : stage;
  const unfinishedRun =
    displayStage === 'survey' || displayStage === 'draft' || displayStage === 'finished' ? undefined : displayStage;
  if (!isDeployed) return <span className={`chip ${tones[displayStage]}`}>{stageLabels[displayStage]}</span>;
  const colour = lastHealthTone(health, now);
  return (
    <>
      <span className={`chip ${colour}`}>
        {health === undefined ? neverChecked : colour === '' ? wasHealthy : verdicts[health.verdict]}
      </span>{' '}
      {unfinishedRun && <span className={`chip ${tones[unfinishedRun]}`}>{runStatusLabels[unfinishedRun]}</span>}
    </>
  );
}
