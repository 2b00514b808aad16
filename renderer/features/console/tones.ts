import type { HealthFinding } from '../../../shared/cluster/health-report.ts';
import type { Language } from '../../../shared/model/language.ts';
import { stateWords } from '../../../shared/cluster/problems/words.ts';
import { healthWords } from '../../../shared/health/problems/words.ts';
import { verdictTones } from '../../components/last-health.ts';
import { type ClusterStatus, type Meaning, meaningOf } from '../../../shared/cluster/status.ts';

type Tone = '' | 'ok' | 'warn' | 'bad';

/** The colour for each state, unless the health check has a worse verdict. */
const tones: Readonly<Record<Meaning, Tone>> = {
  absent: '',
  begun: 'warn',
  founded: 'warn',
  standing: 'ok',
  unhealthy: 'warn',
  'etcd-full': 'bad',
  'shut-down': '',
  'upgrade-paused': 'warn',
  'replacement-unfinished': 'warn',
  degraded: 'warn',
  'locked-out': 'bad',
  silent: 'bad',
  split: 'bad',
  foreign: 'bad',
};

export const severityTones: Readonly<Record<HealthFinding['severity'], '' | 'warn' | 'bad'>> = {
  critical: 'bad',
  warning: 'warn',
  unknown: 'warn',
  advice: '',
};

/** Whether the state says nothing beyond the verdict. A cluster that nobody could ask is not known to be unavailable. */
export function isToldByVerdict(status: ClusterStatus): boolean {
  const meaning = meaningOf(status);
  if (status.health === undefined) return false;
  return ['standing', 'unhealthy', 'degraded'].includes(meaning) || (meaning === 'silent' && status.health.verdict === 'unknown');
}

/** The cluster in a word and a colour. Green is only for the verdict `healthy`. */
export function headline(status: ClusterStatus, language: Language): { readonly word: string; readonly tone: Tone } {
  const meaning = meaningOf(status);
  const { verdict } = status.health ?? {};
  if (verdict && isToldByVerdict(status)) return { word: healthWords[language].verdicts[verdict], tone: verdictTones[verdict] };
  const tone = verdict === 'failing' && meaning !== 'shut-down' ? 'bad' : tones[meaning];
  return { word: stateWords[language][meaning] ?? meaning, tone };
}

/** Whether a missing answer is an error. It is not before the cluster is finished, nor after a shutdown. */
export const isExpected = (status: ClusterStatus): boolean =>
  !['absent', 'begun', 'founded', 'shut-down'].includes(meaningOf(status));
