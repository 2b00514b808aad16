// Whether the files in persistent volumes are backed up. A snapshot of etcd has only their names.
import { problem } from '../problems/problem.ts';
import { advice, type Diagnosis, when } from './diagnosis.ts';
import type { CommandOutput } from './new-pods/dry-run.ts';
import type { BoundClaim } from './workloads.ts';

/** kubectl's arguments for Velero's backups of single volumes. It is asked only if there are volumes. */
export const volumeBackupsQuery = [
  ...['get', 'podvolumebackups.velero.io', '--all-namespaces', '-o'],
  String.raw`jsonpath={range .items[?(@.status.phase=="Completed")]}{.metadata.labels.velero\.io/pvc-uid} {.status.completionTimestamp}{"\n"}{end}`,
];

/** Two daily backups. */
const maxAgeMs = 48 * 3_600_000;

/** It is advice, because the site may back up its storage in ways that the cluster does not show. */
export function volumeFindings(claims: readonly BoundClaim[], answer: CommandOutput | undefined, now: number): Diagnosis[] {
  if (claims.length === 0) return [];
  const hasVelero = answer?.status === 0;
  if (!hasVelero && !answer?.errors.includes("doesn't have a resource type"))
    return [advice('upkeep', problem('health.not-observed', { what: 'podvolumebackups.velero.io' }))];
  const recent = new Set(
    (hasVelero ? answer.output : '').split('\n').flatMap((line) => {
      const [uid = '', completed = ''] = line.split(' ');
      return now - Date.parse(completed) < maxAgeMs ? [uid] : [];
    }),
  );
  const names = claims.filter(({ uid }) => !recent.has(uid)).map(({ name }) => name);
  return when(names.length > 0, () =>
    advice(
      'upkeep',
      problem('health.volumes-not-backed-up', {
        count: names.length,
        claims: names.sort().slice(0, 5),
        velero: hasVelero ? 'installed' : 'absent',
      }),
    ),
  );
}
