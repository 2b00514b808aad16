import { isDeepStrictEqual } from 'node:util';
import { needsBundle } from '../../../shared/operations/bundle-fields.ts';
import { init } from '../../../shared/plan/steps/core.ts';
import { throwAll } from '../../../shared/problems/problem.ts';
import type { ClusterRecord } from '../../../shared/cluster/record.ts';
import { observedUidAndRevision } from '../../../shared/cluster/state.ts';
import { deferredForUnreachable } from '../../../shared/operations/planner/scope.ts';
import { listChangingSteps, type Deployment, type RecordOptions, type RunRecorder } from './deployment.ts';
import { observeCluster } from '../cluster/observe.ts';
import { savePreviousRecord, archiveRecord } from '../workspace/record.ts';
import { replicate } from '../cluster/replicas.ts';
import { changesRecord, refuseSupersededRecord, refuseStaleRecord, refuseUnsafeRecordChange } from './current-record.ts';
import { Baselines } from '../cluster/examine/baselines.ts';
import { continuesAny } from '../../../shared/operations/unfinished/rules.ts';
import { RecordStore } from './record-store.ts';
import { listRefusals } from './unfinished.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';
import { onlyControlPlane } from '../../../shared/spec/roles.ts';

/** Keeps the cluster record and the nodes' baselines, which are the file digests for drift detection, during a run. */
export function recordDeployment(deployment: Deployment, options: RecordOptions): RunRecorder {
  const { workspace, fleet, site, plan, recordTransition } = deployment;
  const hasChanges = listChangingSteps(deployment).length > 0;
  // another copy of the workspace must resume it with the same bundle
  const request = needsBundle(options.request) ? { ...options.request, manifest: deployment.bundle.digest } : options.request;
  const store = new RecordStore(deployment, { ...options, request }, recordTransition.stored);
  const changesCluster = hasChanges || changesRecord(recordTransition, deferredForUnreachable(site));
  const needsLease = changesCluster || store.endsEarlierRuns;
  const baselines = new Baselines(site, fleet);
  return {
    leaseOwner: needsLease ? site.cluster : undefined,
    isResumed: continuesAny(options.request, store.unfinished),
    admit: async (signal) => {
      const latest = await observeCluster(site.spec, fleet, signal);
      const { stored } = recordTransition;
      const current = stored && (await refuseStaleRecord(workspace, stored, fleet, latest.observed, signal));
      // another copy of the workspace may have begun an operation while this one was confirmed
      if (current && !isDeepStrictEqual(current.operations, stored.operations)) {
        throwAll((await listRefusals(workspace, options.request, current))(deployment.isAllAtOnce === true));
        store.current = current;
      }
      await deployment.confirm(latest);
      refuseUnsafeRecordChange(recordTransition, deferredForUnreachable(site), latest.observed);
      await savePreviousRecord(workspace, options.run);
      const { atBegin } = recordTransition;
      throwAll(await (changesCluster ? store.start(atBegin, signal) : store.publish(atBegin, signal)));
    },
    begin: async (signal) => {
      if (deployment.begin) throwAll(await store.publish(await deployment.begin(), signal));
      if (needsLease || deployment.recordsMissingBaselines)
        await baselines
          .begin(recordTransition.atBegin, new Set(hasChanges ? plan.steps.map(({ host }) => host) : []), signal)
          .catch(unlessCancelled(signal));
    },
    afterReconnect: (node, signal) => refuseSupersededRecord(workspace, store.current, new Map([[node.host, node]]), signal),
    beforeStep: async (step, signal) => {
      await store.beforeStep(step, signal);
      // the cluster may hold data from here on, so record the start of the bootstrap before kubeadm runs
      if (step.title === init.title) await store.publish({ ...recordTransition.atBegin, stage: 'init-started' }, signal);
    },
    afterStep: async ({ host, resources }, signal) => {
      const [{ current }, node] = [store, fleet.nodes.get(host)];
      const isMarked = resources.some((one) => one.kind === 'file' && one.path === barqueFiles.clusterMarker);
      // other copies of the workspace would take a marked host without the record for a damaged master of their own cluster
      if (isMarked && node && current?.stage === 'before-init') await replicate(workspace, current, [node], signal);
    },
    commit: async (result, signal) => {
      const omittedSteps = [...new Set([...result.skipped, ...deferredForUnreachable(site)])];
      const readsData = needsLease && deployment.leavesOtherData !== true;
      const uidAndRevision = readsData ? await readUidAndRevision(deployment, signal) : recordTransition.atBegin.seen;
      const record = recordTransition.atEnd({ seen: uidAndRevision, left: omittedSteps });
      if (needsLease && record) return store.succeed(record);
      await (record ? store.save(record) : archiveRecord(workspace, options.run));
      return [];
    },
    adviseAfterFailure: () => [...store.missed],
    end: () => baselines.end(store.current),
  };
}

/** Ignores errors after cancellation, which the steps report themselves. */
export const unlessCancelled =
  (signal: AbortSignal) =>
  (error: unknown): void => {
    if (!signal.aborted) throw error;
  };

/** Reads the cluster's uid and etcd revision; later observations must not be older. */
async function readUidAndRevision({ site, fleet }: Deployment, signal: AbortSignal): Promise<ClusterRecord['seen']> {
  return observedUidAndRevision((await observeCluster(onlyControlPlane(site.spec), fleet, signal)).observed);
}
