import type { ClusterSummary, Stage } from '../../shared/contract/clusters.ts';
import { useLanguage, useWords } from '../locales/language.tsx';
import { welcome } from '../locales/welcome.ts';
import { lastHealthTone } from './last-health.ts';
import { useNow } from './use-now.ts';
import { stateWords } from '../../shared/cluster/problems/words.ts';

type Shown = Stage | 'paused' | 'cancelled';

const tone: Readonly<Record<Shown, string>> = {
  survey: '',
  draft: '',
  running: 'run',
  paused: 'warn',
  interrupted: 'warn',
  cancelled: 'warn',
  failed: 'bad',
  finished: '',
};

/** The state of a cluster; of a deployed one, its last known health and a later run that did not succeed. */
export function StageChips({
  of: { stage, stands, run, condition, health },
}: {
  readonly of: Pick<ClusterSummary, 'stage' | 'stands' | 'run' | 'condition' | 'health'>;
}) {
  const { stage: stages, laterRun, verdicts, wasHealthy, neverChecked } = useWords(welcome);
  const language = useLanguage();
  const now = useNow(health !== undefined);
  if (condition && (condition.kind !== 'deleted' || stage === 'draft'))
    return (
      <span className={condition.kind === 'shut-down' || condition.kind === 'deleted' ? 'chip' : 'chip warn'}>
        {stateWords[language][condition.kind]}
      </span>
    );
  const isCancelled = stage === 'interrupted' && run?.outcome === 'cancelled';
  const shown: Shown = stage === 'running' && run?.paused === true ? 'paused' : isCancelled ? 'cancelled' : stage;
  const later = shown === 'survey' || shown === 'draft' || shown === 'finished' ? undefined : shown;
  if (!stands) return <span className={`chip ${tone[shown]}`}>{stages[shown]}</span>;
  const colour = lastHealthTone(health, now);
  return (
    <>
      <span className={`chip ${colour}`}>
        {health === undefined ? neverChecked : colour === '' ? wasHealthy : verdicts[health.verdict]}
      </span>{' '}
      {later && <span className={`chip ${tone[later]}`}>{laterRun[later]}</span>}
    </>
  );
}
