import type { ClusterCondition } from '../../../shared/cluster/condition.ts';
import { joiningIn } from '../../../shared/cluster/record.ts';
import { operationOf } from '../../../shared/operations/requests.ts';
import { requestsOf } from './journal/run-request.ts';
import { endedRecord, hasChangedHosts, isStartedAgain, markStartedAgain, readRecord } from './record.ts';
import { specIn } from './spec-text.ts';
import type { Workspace } from './workspace.ts';

/** The condition of a cluster, from its runs since the latest successful apply or upgrade. @throws {ProblemError} `workspace.*` */
export async function conditionOf(workspace: Workspace): Promise<ClusterCondition | undefined> {
  if (await endedRecord(workspace)) return { kind: 'deleted' };
  const shutdown = await latestShutdown(workspace);
  if (shutdown) return { kind: 'shut-down', at: shutdown.at };
  for await (const { run, order: request, outcome } of requestsOf(workspace)) {
    const { installsBundle, leaves: conditionAfter } = operationOf(request);
    if (outcome === 'success' && installsBundle) return undefined;
    if (conditionAfter === undefined) continue;
    const record = await readRecord(workspace.dir);
    const joining = record ? joiningIn(specIn(await workspace.readSpec()), record) : [];
    const condition = conditionAfter(request, { hasChangedHosts: await hasChangedHosts(workspace, run), joining });
    if (condition) return condition;
  }
  return undefined;
}

/** The latest shutdown, unless the cluster was observed running after it. */
async function latestShutdown(workspace: Workspace): Promise<{ readonly run: string; readonly at: number } | undefined> {
  for await (const { run, order: request, outcome, at } of requestsOf(workspace)) {
    if (outcome !== 'success' || operationOf(request).readOnly) continue;
    return operationOf(request).shutsDown && !(await isStartedAgain(workspace, run)) ? { run, at } : undefined;
  }
  return undefined;
}

/** Records that a cluster runs again. It starts when its hosts boot, without a run, and its next outage must not be reported as the shutdown. */
export async function noteStarted(workspace: Workspace): Promise<void> {
  const shutdown = await latestShutdown(workspace);
  if (shutdown) await markStartedAgain(workspace, shutdown.run);
}
