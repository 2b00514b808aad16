import type { HealthFinding } from '../../../shared/cluster/health-report.ts';
import type { Language } from '../../../shared/model/language.ts';
import { clusterStateLabels } from '../../../shared/cluster/problems/labels.ts';
import { formatVerdict } from '../../../shared/health/problems/labels.ts';
import { verdictTones } from '../../components/last-health.ts';
import { type ClusterStatus, type DisplayState, deriveDisplayState } from '../../../shared/cluster/status.ts';

export type Tone = '' | 'ok' | 'warn' | 'bad';

/** The colour for each state, unless the health check has a worse verdict. */
const tones: Readonly<Record<DisplayState, Tone>> = {
  absent: '',
  'partly-deployed': 'warn',
  'init-started': 'warn',
  running: 'ok',
  unhealthy: 'warn',
  'etcd-full': 'bad',
  'shut-down': '',
  'upgrade-paused': 'warn',
  'replacement-unfinished': 'warn',
  degraded: 'warn',
  // the API servers refuse the masters' credentials
  'locked-out': 'bad',
  unresponsive: 'bad',
  // the masters belong to different clusters, or etcd's data is older than before
  split: 'bad',
  // some hosts belong to another cluster
  foreign: 'bad',
};

export const severityTones: Readonly<Record<HealthFinding['severity'], '' | 'warn' | 'bad'>> = {
  critical: 'bad',
  warning: 'warn',
  unknown: 'warn',
  advice: '',
};

/** Whether the deployment has not started or not finished. */
export const isUndeployed = (state: DisplayState): boolean =>
  state === 'absent' || state === 'partly-deployed' || state === 'init-started';

/** Whether the health verdict fully describes the state. A cluster that could not be queried is not known to be unavailable. */
export function isCoveredByVerdict(status: ClusterStatus): boolean {
  const displayState = deriveDisplayState(status);
  if (status.health === undefined) return false;
  const isRunning = displayState === 'running' || displayState === 'unhealthy' || displayState === 'degraded';
  return isRunning || (displayState === 'unresponsive' && status.health.verdict === 'unknown');
}

/** Returns the label and colour of the cluster's status. Only the verdict `healthy` is green, and a cluster that serves is not red. */
export function statusHeadline(status: ClusterStatus, language: Language): { readonly label: string; readonly tone: Tone } {
  const displayState = deriveDisplayState(status);
  const { health } = status;
  if (health && isCoveredByVerdict(status))
    return {
      label: formatVerdict(health, language),
      tone: health.availability.state === 'degraded' ? 'warn' : verdictTones[health.verdict],
    };
  const isServing = health?.availability.state === 'degraded';
  const tone = !isServing && health?.verdict === 'failing' && displayState !== 'shut-down' ? 'bad' : tones[displayState];
  return { label: clusterStateLabels[language][displayState] ?? displayState, tone };
}

/** Whether the components should be responding: not before the deployment has finished, nor after a shutdown. */
export function isExpectedToRun(status: ClusterStatus): boolean {
  const displayState = deriveDisplayState(status);
  return !isUndeployed(displayState) && displayState !== 'shut-down';
}
