import type { ClusterSummary, Stage } from '../../shared/contract/clusters.ts';
import { useLanguage, useWords } from '../locales/language.tsx';
import { welcome } from '../locales/welcome.ts';
import { stateWords } from '../../shared/problems/cluster-words.ts';

type Shown = Stage | 'paused' | 'cancelled';

const tone: Readonly<Record<Shown, string>> = {
  survey: '',
  draft: '',
  running: 'run',
  paused: 'warn',
  interrupted: 'warn',
  cancelled: 'warn',
  failed: 'bad',
  finished: 'ok',
};

/** The state of a cluster. A failed later run, such as a renewal, does not change that the cluster exists. */
export function StageChips({
  of: { stage, stands, run, condition },
}: {
  readonly of: Pick<ClusterSummary, 'stage' | 'stands' | 'run' | 'condition'>;
}) {
  const { stage: stages, laterRun } = useWords(welcome);
  const language = useLanguage();
  if (condition && (condition.kind !== 'deleted' || stage === 'draft'))
    return (
      <span className={condition.kind === 'shut-down' || condition.kind === 'deleted' ? 'chip' : 'chip warn'}>
        {stateWords[language][condition.kind]}
      </span>
    );
  const isCancelled = stage === 'interrupted' && run?.outcome === 'cancelled';
  const shown: Shown = stage === 'running' && run?.paused === true ? 'paused' : isCancelled ? 'cancelled' : stage;
  const later = shown === 'survey' || shown === 'draft' || shown === 'finished' ? undefined : shown;
  if (!stands || later === undefined) return <span className={`chip ${tone[shown]}`}>{stages[shown]}</span>;
  return (
    <>
      <span className={`chip ${tone.finished}`}>{stages.finished}</span>{' '}
      <span className={`chip ${tone[later]}`}>{laterRun[later]}</span>
    </>
  );
}
