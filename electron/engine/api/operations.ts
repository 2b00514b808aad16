import { isDeepStrictEqual } from 'node:util';
import { yaml as yamlOf } from '../../../shared/model/text/yaml.ts';
import { specOf } from '../../../shared/spec/draft/spec.ts';
import type { EngineApi } from '../../../shared/contract/engine-api.ts';
import type { OperationPreview, operations } from '../../../shared/contract/operations.ts';
import { clusterOperationOf, type OperationRequest } from '../../../shared/operations/requests.ts';
import { nameAt } from '../../../shared/cluster/backups/backup.ts';
import { type WayBack, wayBack } from '../use-cases/restore.ts';
import { planRun } from '../use-cases/plans.ts';
import { presentSpec } from '../workspace/present-spec.ts';
import { specIn } from '../workspace/spec-text.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { beginRun } from './begin-run.ts';
import type { EngineState } from './engine-state.ts';
import { progressStream } from './feed.ts';
import { accessTo, reachBy } from './operator.ts';
import { withNewHost } from '../use-cases/remove-node.ts';
import { kubernetesIn, verifyRequest } from '../use-cases/run-requests.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';

/**
 * The YAML of the applied spec, plus the draft's nodes that a request concerns. An upgrade also takes the draft's `merge`
 * settings.
 */
async function buildSpecText(workspace: Workspace, request: OperationRequest): Promise<string> {
  const text = await presentSpec(workspace, (await clusterOperationOf(request).planner()).alsoOn?.(request));
  const draft = clusterOperationOf(request).usesDraftMerge ? await workspace.readDraft() : undefined;
  const parsedDraft = draft && specOf(draft);
  if (parsedDraft === undefined || 'problems' in parsedDraft) return text;
  const [current, { merge }] = [specIn(text), parsedDraft.spec];
  return isDeepStrictEqual(current.merge, merge) ? text : yamlOf({ ...current, merge });
}

export const operationCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof operations> => ({
  'operations.preview': ({ dir, order: request }, signal) =>
    progressStream<OperationPreview>(async (put, abort) => {
      const workspace = await engine.clusters.of(dir);
      const yaml = await buildSpecText(workspace, request);
      const options = { ...(await reachBy(engine, workspace, put, abort)), workspace, spec: specIn(yaml), yaml, request };
      const { steps, warnings, notes } = await planRun(options, { stage: (what) => put({ type: 'doing', what }) }, abort);
      put({ type: 'plan', steps, warnings: [...warnings], notes: [...notes] });
    }, signal),
  'operations.begin': async ({ dir, order: request }) => {
    const workspace = await engine.clusters.of(dir);
    return beginRun(engine, workspace, { ...request, spec: await buildSpecText(workspace, request), skipped: [] });
  },
  'operations.replace': async ({ dir, node, by: newHost, skipBackup }, signal) => {
    const workspace = await engine.clusters.of(dir);
    const { spec, draft } = await withNewHost(workspace, node, newHost);
    // the deployed bundle must be readable; check that while the lost node can still come back
    const deployed = await verifyRequest(workspace);
    if (deployed === undefined) throw new ProblemError(problem('engine.no-package', {}));
    await kubernetesIn(deployed.bundle, signal);
    const successor = { bundle: deployed.bundle, accepted: deployed.accepted, spec };
    const removal = { operation: 'leave', nodes: [node], gone: 'replaced', skipBackup, successor } satisfies OperationRequest;
    const afterSuccess = () => beginRun(engine, workspace, { ...deployed, operation: 'deploy', spec, skipped: [] });
    // save the draft only once the run is admitted, so that it has the new host if Barque exits between the two runs
    const beforeStart = () => workspace.keepDraft(draft);
    return beginRun(
      engine,
      workspace,
      { ...removal, spec: await buildSpecText(workspace, removal), skipped: [] },
      { beforeStart, afterSuccess },
    );
  },
  'operations.rollBack': ({ dir, bundle, ...restoreFields }, signal) =>
    progressStream(async (put, abort) => {
      const access = await accessTo(engine, dir, put, abort);
      const { runs } = await wayBack(
        access,
        { operation: 'restore', ordered: nameAt(new Date()), ...restoreFields },
        bundle,
        abort,
      );
      const begin = async ([first, ...rest]: WayBack['runs']): Promise<{ run: string } | undefined> =>
        first &&
        beginRun(
          engine,
          access.workspace,
          { ...first.request, spec: first.yaml, skipped: [] },
          { afterSuccess: () => begin(rest) },
        );
      const started = await begin(runs);
      if (started) put({ type: 'started', ...started });
    }, signal),
});
