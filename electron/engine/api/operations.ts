import { isDeepStrictEqual } from 'node:util';
import { yaml as yamlOf } from '../../../shared/model/text/yaml.ts';
import { draftToSpec } from '../../../shared/spec/draft/to-spec.ts';
import type { EngineApi } from '../../../shared/contract/engine-api.ts';
import type { OperationPreview, operations } from '../../../shared/contract/operations.ts';
import { clusterOperationOf, isClusterRequest, type OperationRequest } from '../../../shared/operations/requests.ts';
import { formatBackupName } from '../../../shared/cluster/backups/backup.ts';
import { type RollbackPlan, planRollback } from '../use-cases/restore.ts';
import { planRun } from '../use-cases/plans.ts';
import { readAdopted } from '../workspace/record.ts';
import { readCurrentSpec } from '../workspace/current-spec.ts';
import { parseSpecOrThrow } from '../workspace/spec-text.ts';
import { type DialogRequest, isAdoptedOnly } from '../../../shared/operations/adopted/requests.ts';
import { isAdopted, type Workspace } from '../workspace/workspace.ts';
import { beginRun } from './begin-run.ts';
import type { EngineState } from './engine-state.ts';
import { progressStream } from './feed.ts';
import { openClusterAccess, prepareConnections } from './operator.ts';
import { withNewHosts } from '../use-cases/remove-node.ts';
import { readBundleVersion, verifyRequest } from '../use-cases/run-requests.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';

/**
 * The YAML of the applied spec, plus the draft's nodes that a request concerns. An adopted cluster has no spec. An upgrade also takes the draft's `merge`
 * settings (custom overrides for generated configuration files).
 */
async function buildSpecText(workspace: Workspace, request: DialogRequest): Promise<string> {
  if (isAdopted(workspace)) return '';
  if (isAdoptedOnly(request)) throw new ProblemError(problem('adopt.not-adopted', { path: workspace.dir }));
  if (!isClusterRequest(request)) return readCurrentSpec(workspace);
  const text = await readCurrentSpec(workspace, (await clusterOperationOf(request).planner()).targetNodes?.(request));
  const draft = clusterOperationOf(request).usesDraftMerge ? await workspace.readDraft() : undefined;
  const parsedDraft = draft && draftToSpec(draft);
  if (parsedDraft === undefined || 'problems' in parsedDraft) return text;
  const [current, { merge }] = [parseSpecOrThrow(text), parsedDraft.spec];
  return isDeepStrictEqual(current.merge, merge) ? text : yamlOf({ ...current, merge });
}

/** The engine calls that preview and start operations on a deployed cluster, such as upgrade, node replacement and rollback. */
export const operationCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof operations> => ({
  'operations.preview': ({ dir, order: request }, signal) =>
    progressStream<OperationPreview>(async (emit, abort) => {
      const workspace = await engine.clusters.getAny(dir);
      const yaml = await buildSpecText(workspace, request);
      const options = {
        ...(await prepareConnections(engine, workspace, emit, abort)),
        workspace,
        spec: isAdopted(workspace) ? undefined : parseSpecOrThrow(yaml),
        yaml,
        request,
      };
      const { steps, warnings, notes, impact } = await planRun(
        options,
        { stage: (activity) => emit({ type: 'doing', what: activity }) },
        abort,
      );
      emit({ type: 'plan', steps, warnings: [...warnings], notes: [...notes], impact });
    }, signal),
  'operations.begin': async ({ dir, order: request, until }) => {
    const workspace = await engine.clusters.getAny(dir);
    const afterSuccess = async () => {
      // a released cluster leaves the list
      if (isAdopted(workspace) && (await readAdopted(workspace)) === undefined) await engine.file.forget(workspace.dir);
    };
    const spec = await buildSpecText(workspace, request);
    return beginRun(engine, workspace, { ...request, spec, skipped: [] }, { until, afterSuccess });
  },
  'operations.replace': async ({ dir, node, by, others = [], skipBackup }, signal) => {
    const workspace = await engine.clusters.get(dir);
    const newHosts = new Map([{ node, by }, ...others].map((one) => [one.node, one.by]));
    const { spec, draft } = await withNewHosts(workspace, newHosts);
    // the deployed bundle must be readable; check that while the lost node can still come back
    const deployed = await verifyRequest(workspace);
    if (deployed === undefined) throw new ProblemError(problem('engine.no-package', {}));
    await readBundleVersion(deployed.bundle, signal);
    // what the deployment of the new host needs after the removal
    const successor = { bundle: deployed.bundle, accepted: deployed.accepted, spec };
    // `leave` is the operation that removes nodes; `gone` marks the node as permanently lost
    const removal = {
      operation: 'leave',
      nodes: [...newHosts.keys()],
      gone: 'replaced',
      skipBackup,
      successor,
    } satisfies OperationRequest;
    const afterSuccess = () => beginRun(engine, workspace, { ...deployed, operation: 'deploy', spec, skipped: [] });
    // save the draft only once the run is admitted, so that it has the new host if Barque exits between the two runs
    const beforeStart = () => workspace.saveDraft(draft);
    return beginRun(
      engine,
      workspace,
      { ...removal, spec: await buildSpecText(workspace, removal), skipped: [] },
      { beforeStart, afterSuccess },
    );
  },
  'operations.rollBack': ({ dir, bundle, ...restoreFields }, signal) =>
    progressStream(async (emit, abort) => {
      const access = await openClusterAccess(engine, dir, emit, abort);
      const requestedAt = formatBackupName(new Date());
      const { runs } = await planRollback(access, { operation: 'restore', requestedAt, ...restoreFields }, bundle, abort);
      const begin = async ([first, ...rest]: RollbackPlan['runs']): Promise<{ run: string } | undefined> =>
        first &&
        beginRun(
          engine,
          access.workspace,
          { ...first.request, spec: first.yaml, skipped: [] },
          { followedBy: first.followedBy, afterSuccess: () => begin(rest) },
        );
      const started = await begin(runs);
      if (started) emit({ type: 'started', ...started });
    }, signal),
});
