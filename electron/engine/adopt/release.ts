import { removeRestoreDataScript, removeScheduleScript } from '../../../shared/adopt/scripts.ts';
import { evictedAnnotation } from '../../../shared/cluster/health/workloads.ts';
import { kubectl } from '../../../shared/model/host-layout.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';
import { cordonLabels } from '../../../shared/operations/planner/drain.ts';
import { problem } from '../../../shared/problems/problem.ts';
import { concurrently } from '../util/concurrently.ts';
import { scheduleFiles, snapshotDirectory } from './backup.ts';
import { type CareContext, type CarePlan, mustRun, stepOn, unreachableProblems } from './care.ts';
import { deleteTestNamespaces } from './drill.ts';
import { ownServerFlag } from './inspect-host.ts';
import { forgetAdopted } from './store.ts';

/** The arguments of kubectl that remove what Barque has added to the API. A cordoned node stays cordoned. */
const objectRemovals = [
  ['label', 'nodes', '--all', ...Object.values(cordonLabels).map((label) => `${label}-`)],
  ['annotate', 'nodes', '--all', `${evictedAnnotation}-`],
  deleteTestNamespaces,
];

/** Plans the removal of all that Barque has left in the cluster and on its hosts. The certificates stay as they are now. */
export function planRelease({ workspace, cluster, nodeOf, signal }: CareContext): CarePlan {
  const { hosts } = cluster;
  const hasSnapshots = hosts.some(({ probe }) => probe.snapshots.length > 0);
  const keptData = hosts.flatMap((host) => host.keptData);
  const masters = hosts.filter(({ apiServer }) => apiServer?.ok).slice(0, 1);
  const paths = [
    ...keptData,
    ...(hosts.some(({ probe }) => probe.backupIntervalHours !== undefined) ? scheduleFiles : []),
    ...(hasSnapshots ? [barqueFiles.backups] : []),
  ];
  return {
    steps: [
      ...stepOn('remove-objects', masters, [], async (master) => {
        for (const args of objectRemovals)
          await mustRun(
            nodeOf(master),
            `kubectl ${args.join(' ')}`,
            300,
            kubectl(master.layout, ownServerFlag(master), ...args),
            signal,
          );
      }),
      ...stepOn('remove-leftovers', hosts, paths, async (host) => {
        const staged = [...host.certificates, ...host.embeddedAuthorities].map(({ path }) => `${path}.barque-new`);
        for (const argv of [
          ['rm', '-rf', snapshotDirectory, ...staged],
          removeRestoreDataScript(...(host.etcd ? [host.etcd.dataDirectory] : [])),
          removeScheduleScript('snapshots'),
        ])
          await mustRun(nodeOf(host), 'rm', 300, argv, signal);
      }),
      { step: 'forget', hosts: [], details: [], run: () => forgetAdopted(workspace) },
    ],
    notices: [
      ...(keptData.length > 0 ? (['kept-data-deleted'] as const) : []),
      ...(hasSnapshots ? (['snapshots-deleted'] as const) : []),
    ],
    warnings: [...unreachableProblems(cluster), ...(masters.length === 0 ? [problem('adopt.api-down', {})] : [])],
    // the leases are in this directory
    finish: () => concurrently(hosts, 16, (host) => mustRun(nodeOf(host), 'rm', 60, ['rm', '-rf', barqueFiles.run], signal)),
  };
}
