// What happens to the scheduled snapshots on masters that are cleaned: they hold the cluster's objects, unencrypted.
import { findNewestSnapshot, type ScheduledBackup, scheduledBackupsQuery } from '../cluster/backups/scheduled.ts';
import type { SiteNode } from '../cluster/site.ts';
import { barqueFiles } from '../model/layout.ts';
import { removalPhase } from '../plan/phases.ts';
import { stepId } from '../plan/step-draft.ts';
import { saveScheduledSnapshot, testScheduledSnapshot } from '../plan/steps/node-lifecycle.ts';
import type { ObservedCluster } from './operation.ts';
import { linkCommand, snapshotPath, testOn } from './planner/snapshot/steps.ts';
import type { StepDraft } from './planner/step.ts';
import type { HostQuery, QueryResultLookup } from './queries.ts';
import { isControlPlane } from '../spec/roles.ts';

export interface SnapshotRescue {
  /** They copy the newest snapshot into the workspace. They come first, so that a failure leaves the nodes untouched. */
  readonly steps: readonly StepDraft[];
  /** The masters whose snapshots may be deleted after these steps. The others keep theirs. */
  readonly deletable: ReadonlySet<string>;
}

const listingQuery = ({ name }: SiteNode): HostQuery => ({ host: name, argv: scheduledBackupsQuery });

export const snapshotQueries = (nodes: readonly SiteNode[]): HostQuery[] => nodes.filter(isControlPlane).map(listingQuery);

/** Lets the snapshots of these nodes be deleted only if the workspace has, or gets, one that is as new as all of them. */
export function rescueSnapshots(
  cluster: ObservedCluster,
  nodes: readonly SiteNode[],
  resultOf: QueryResultLookup,
  { skipBackup = false }: { readonly skipBackup?: boolean | undefined },
): SnapshotRescue {
  const { backups, observed } = cluster;
  const masters = nodes.filter(isControlPlane).filter(({ facts }) => facts.cluster === cluster.cluster);
  const listings = new Map(masters.map((node) => [node.name, resultOf(listingQuery(node))]));
  const { all, newest = all[0] } = findNewestSnapshot(listings, observed.at);
  const source = masters.find(({ name }) => name === newest?.host);
  const keepAll: SnapshotRescue = { steps: [], deletable: new Set() };
  if (newest === undefined || source === undefined) return keepAll;
  const deletable = new Set(all.map(({ host }) => host));
  const usable = backups.filter(({ tested }) => tested !== false);
  if (usable.some(({ name }) => name === newest.name)) return { steps: [], deletable };
  if (skipBackup) return keepAll;
  // the test restore needs the host's etcd, which an interrupted run may have removed
  const etcd = observed.hosts.find(({ host }) => host === source.name)?.etcd;
  if (etcd && !backups.some(({ name }) => name === newest.name))
    return { steps: fetchSteps(cluster, source, newest, etcd.dbSize), deletable };
  return usable.some(({ name }) => name > newest.name) ? { steps: [], deletable } : keepAll;
}

function fetchSteps(cluster: ObservedCluster, node: SiteNode, snapshot: ScheduledBackup, size: number): StepDraft[] {
  const { name } = snapshot;
  const step = { phase: removalPhase, node } as const;
  return [
    { ...step, kind: testScheduledSnapshot, resources: [linkCommand(snapshot), ...testOn(cluster, node, name, size)] },
    {
      ...step,
      kind: saveScheduledSnapshot,
      needs: [stepId(testScheduledSnapshot, node)],
      resources: [
        { kind: 'backup', name, path: snapshotPath(name) },
        { kind: 'absent', path: barqueFiles.snapshots },
      ],
    },
  ];
}
