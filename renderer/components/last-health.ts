import type { HealthReport } from '../../shared/cluster/health-report.ts';
import type { ClusterSummary } from '../../shared/contract/clusters.ts';

export const verdictTones: Readonly<Record<HealthReport['verdict'], 'ok' | 'warn' | 'bad'>> = {
  healthy: 'ok',
  'at-risk': 'warn',
  unknown: 'warn',
  failing: 'bad',
};

/** How long a good result stays green in the list of clusters, in ms. */
const freshMs = 60 * 60_000;
/** How far the engine's clock may be ahead of the UI's, in ms. */
const maxSkewMs = 5 * 60_000;

/** The colour of a cluster's last known health. `healthy` has no colour once it is stale or a run has followed the check. */
export function lastHealthTone(health: ClusterSummary['health'], now: number): '' | 'ok' | 'warn' | 'bad' {
  if (health === undefined) return '';
  const { verdict, at: checkedAt, isBeforeRun: hasRunSince } = health;
  const isFresh = !hasRunSince && now - checkedAt < freshMs && checkedAt - now < maxSkewMs;
  return verdict === 'healthy' && !isFresh ? '' : verdictTones[verdict];
}
