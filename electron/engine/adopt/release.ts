import { noticeTexts } from '../../../shared/adopt/notices.ts';
import type { ObservedHost } from '../../../shared/adopt/observed.ts';
import { removeRestoreDataScript } from '../../../shared/adopt/scripts.ts';
import * as kinds from '../../../shared/adopt/steps.ts';
import { evictedAnnotation } from '../../../shared/cluster/health/workloads.ts';
import { kubectl } from '../../../shared/model/host-layout.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';
import { everythingKept, sentences } from '../../../shared/operations/impact.ts';
import { cordonLabels } from '../../../shared/operations/planner/drain.ts';
import { removeScheduledBackup } from '../../../shared/operations/planner/scheduled-backup.ts';
import { problem } from '../../../shared/problems/problem.ts';
import type { Node } from '../node/node.ts';
import { concurrently } from '../util/concurrently.ts';
import { mustRun } from './host-commands.ts';
import { ownServerFlag } from './inspect-host.ts';
import { inStages } from '../../../shared/operations/planner/sequence.ts';
import { type AdoptedContext, type AdoptedPlan, stepsOn, unreachableProblems } from './planning.ts';
import { forgetAdopted } from './store.ts';
import { run } from '../node/verbs.ts';
import { deleteDrillNamespaces } from './drill.ts';

/** The arguments of kubectl that remove what Barque has added to the API. A cordoned node stays cordoned. */
const objectRemovals = [
  ['label', 'nodes', '--all', ...Object.values(cordonLabels).map((label) => `${label}-`)],
  ['annotate', 'nodes', '--all', `${evictedAnnotation}-`],
  deleteDrillNamespaces,
];

/** What runs leave in Barque's state directory. It may also hold the operator's files, such as a workspace. */
const ownState = [
  'backups',
  'before',
  'blobs',
  'ca-published',
  'cluster-info.yaml',
  'commands',
  'defrag',
  'operations.json',
  'reboot',
  'snapshots',
];
// an earlier release kept a snapshot in the second place until it had been copied
const ownPaths = [...ownState.map((name) => `${barqueFiles.state}/${name}`), '/var/lib/barque-snapshot'];

/** Plans the removal of all that Barque has left in the cluster and on its hosts. The certificates stay as they are now. */
export function planRelease(context: AdoptedContext): AdoptedPlan {
  const { workspace, cluster, nodeOf, signal: planning } = context;
  const { hosts } = cluster;
  const masters = hosts.filter(({ apiServer }) => apiServer?.ok).slice(0, 1);
  const losses = [
    ...(hosts.some(({ keptData }) => keptData.length > 0) ? [noticeTexts['kept-data-deleted']] : []),
    ...(hosts.some(({ probe }) => probe.snapshots.length > 0) ? [noticeTexts['snapshots-deleted']] : []),
  ];
  const listFiles = ({ keptData, probe }: ObservedHost) => [
    ...keptData,
    ...(probe.snapshots.length > 0 ? [barqueFiles.backups] : []),
  ];
  const removeObjects = async (node: Node, master: ObservedHost, signal: AbortSignal) => {
    for (const args of objectRemovals)
      await mustRun(node, `kubectl ${args.join(' ')}`, 300, kubectl(master.layout, ownServerFlag(master), ...args), signal);
  };
  const removeFiles = async (node: Node, host: ObservedHost, signal: AbortSignal) => {
    const staged = [...host.certificates, ...host.embeddedAuthorities].map(({ path }) => `${path}.barque-new`);
    for (const argv of [
      removeRestoreDataScript(...(host.etcd ? [host.etcd.dataDirectory] : [])),
      ['rm', '-rf', ...ownPaths, ...staged],
    ])
      await mustRun(node, 'rm', 300, argv, signal);
    await node.request([run(30, ['rmdir', barqueFiles.config]), run(30, ['rmdir', barqueFiles.state])], signal);
  };
  return {
    steps: inStages(
      stepsOn(context, ['leave', kinds.removeObjects], masters, removeObjects),
      stepsOn(context, ['leave', kinds.removeLeftovers], hosts, removeFiles, listFiles).map((step) => ({
        ...step,
        resources: [...removeScheduledBackup, ...step.resources],
      })),
      stepsOn(context, ['leave', kinds.forgetHosts], hosts.slice(0, 1), () => forgetAdopted(workspace)),
    ),
    leftOut: [...unreachableProblems(cluster), ...(masters.length === 0 ? [problem('adopt.api-down', {})] : [])],
    describeImpact: ({ typicalSeconds: seconds }) => ({
      lost: sentences(...losses),
      kept: everythingKept,
      seconds,
      risk: losses.length > 0 ? 'data-loss' : undefined,
    }),
    // the leases are in this directory
    afterRelease: async () => {
      await concurrently(hosts, 16, (host) => mustRun(nodeOf(host), 'rm', 60, ['rm', '-rf', barqueFiles.run], planning));
    },
  };
}
