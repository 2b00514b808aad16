import { noticeTexts } from '../../../shared/adopt/notices.ts';
import { isMaster } from '../../../shared/adopt/observed.ts';
import { sortTopologically } from '../../../shared/operations/planner/topological.ts';
import type { AnyRequest, RequestOf, RunOperation } from '../../../shared/operations/requests.ts';
import type { AdoptedOperation } from '../../../shared/operations/adopted/requests.ts';
import { continuesAny } from '../../../shared/operations/unfinished/rules.ts';
import type { Step } from '../../../shared/plan/plan.ts';
import { type TaskResource } from '../../../shared/plan/resources/task.ts';
import { step } from '../../../shared/plan/step-draft.ts';
import { warning } from '../../../shared/preflight/check.ts';
import { type Problem, problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { runQueries } from '../operations/cluster-operation.ts';
import { listChangingSteps, type RunWithoutSpec } from '../operations/deployment.ts';
import { type PreparedRun, type RunContext, withSummary } from '../operations/prepared-run.ts';
import { RecordStore } from '../operations/record-store.ts';
import { listRefusals } from '../operations/unfinished.ts';
import { diffWithoutSpec } from '../operations/without-spec.ts';
import type { ResourceHandlers } from '../resources/context.ts';
import { maskProblem } from '../workspace/journal/mask.ts';
import { planBackup } from './backup.ts';
import { connectAdopted } from './discover.ts';
import { planDrill } from './drill.ts';
import { examineAdopted, requireRecord } from './examine.ts';
import { planExtension } from './extend-ca.ts';
import { planDefragmentation } from './defrag.ts';
import { planNodeMaintenance } from './node-maintenance.ts';
import { planRollingReboot } from './reboot.ts';
import { type AdoptedContext, type AdoptedPlan, type AdoptedStep, clusterHostsOf } from './planning.ts';
import { planRelease } from './release.ts';
import { planRenewal } from './renew.ts';
import { planRestore, planUndo } from './restore.ts';
import { planSchedule } from './schedule.ts';
import { recordAdopted } from './record-run.ts';
import { saveUntestedBackup } from '../workspace/backups/save-untested.ts';

type Planner<K extends RunOperation> = (context: AdoptedContext, request: RequestOf<K>) => AdoptedPlan | Promise<AdoptedPlan>;
type Planners = { readonly [K in RunOperation]?: Planner<K> };

/** The operations that an adopted cluster has. */
const planners: Planners = {
  'back-up': planBackup,
  defrag: planDefragmentation,
  drill: planDrill,
  'extend-ca': (context) => planExtension(context),
  'node-maintenance': planNodeMaintenance,
  reboot: planRollingReboot,
  release: planRelease,
  renew: (context) => planRenewal(context),
  restore: planRestore,
  'schedule-backup': planSchedule,
  'undo-restore': planUndo,
} satisfies { readonly [K in Exclude<AdoptedOperation, 'app'>]: Planner<K> };
const findPlanner = <K extends RunOperation>(request: RequestOf<K>): Planner<K> | undefined => planners[request.operation];

/** A cluster of any size answers a planner's query in this time. */
const querySeconds = 60;

const toSteps = (drafts: readonly AdoptedStep[]): Step[] => sortTopologically(drafts.map((draft) => step(draft, 0)));

/** Finds and examines the hosts. @throws {ProblemError} if an unfinished operation forbids the request */
async function reach(request: AnyRequest, context: RunContext, signal: AbortSignal) {
  const { workspace, connectOptions } = context;
  context.stage('reach');
  const connection = connectAdopted(await requireRecord(workspace), connectOptions);
  context.closeAfterRun(connection.fleet);
  const examined = await examineAdopted(workspace, connection, signal);
  throwAll((await listRefusals(workspace, request, examined.record))(false));
  return { ...examined, connection };
}

/** Plans an operation on an adopted cluster. Changes nothing on its hosts. @throws {ProblemError} if it is refused */
export async function prepareAdopted(
  request: AnyRequest,
  runContext: RunContext,
  signal: AbortSignal,
): Promise<PreparedRun<RunWithoutSpec>> {
  const { workspace, stage } = runContext;
  if (request.operation === 'app') {
    const connect = async () => {
      const { connection, cluster } = await reach(request, runContext, signal);
      return { fleet: connection.fleet, hosts: clusterHostsOf(cluster).all };
    };
    return (await import('../operations/app/prepare.ts')).prepareApp(request, runContext, connect, signal);
  }
  const planner = findPlanner(request);
  if (planner === undefined) throw new ProblemError(problem('adopt.unsupported', { path: workspace.dir }));
  const { connection, cluster, authority, record, unfinished, assessment, health } = await reach(request, runContext, signal);
  const { fleet, nodeOf, observe } = connection;

  stage('plan');
  const tasks = new Map<TaskResource, (signal: AbortSignal) => Promise<unknown>>();
  const handlers: ResourceHandlers = {
    task: async (resource, { signal: abort }) => {
      await tasks.get(resource)?.(abort);
      return undefined;
    },
  };
  const foundLater: Problem[] = [];
  const [startedAt, isResumed] = [Date.now(), continuesAny(request, unfinished)];
  const context: AdoptedContext = {
    workspace,
    record,
    cluster,
    diagnoses: health.diagnoses,
    authority,
    unfinished,
    isResumed,
    startedAt,
    nodeOf,
    observe,
    signal,
    query: (queries) => runQueries(queries, fleet, signal, querySeconds),
    task: (name, details, work) => {
      const resource = { kind: 'task', name, details } as const;
      tasks.set(resource, work);
      return resource;
    },
    leaveOut: (problems) => foundLater.push(...problems),
  };
  const planned = await planner(context, request);
  const { refused = [], warnings = [], leftOut = [], notices = [], extension, saveBackup, afterRelease } = planned;
  throwAll(refused);

  const run = await diffWithoutSpec(
    runContext,
    {
      fleet,
      steps: toSteps(planned.steps),
      kubernetes: assessment.kubernetes[0] ?? '',
      extension: { ...extension, handlers: { ...extension?.handlers, ...handlers } },
      saveBackup,
    },
    signal,
  );
  const deployment: RunWithoutSpec = {
    ...run,
    cleanup: planned.cleanup ?? [],
    isAllAtOnce: planned.isAllAtOnce === true,
    describeImpact: planned.describeImpact,
    masters: cluster.hosts.filter(isMaster).map(({ entry }) => entry.name),
    warnings: [...leftOut, ...warnings].map((cause) => ({
      check: 'adopt',
      ...warning(maskProblem(cause, runContext.maskSecrets)),
    })),
    createRecorder: (options) => {
      const store = new RecordStore(deployment, { ...options, request: planned.request ?? request }, record, startedAt);
      return recordAdopted(workspace, connection, store);
    },
    saveUntestedBackup: async (result, abort) =>
      saveBackup ? saveUntestedBackup(run.plan.steps, result, fleet.nodes, saveBackup, abort) : [],
    findNotices: () =>
      Promise.resolve([...new Map([...leftOut, ...foundLater].map((one) => [JSON.stringify(one), one])).values()]),
  };
  const notes = notices.map((notice) => noticeTexts[notice]);
  return {
    ...withSummary(deployment, notes),
    leftOut,
    ...(afterRelease && { afterSuccess: afterRelease }),
    // a run that was killed after its last change only has to be taken off the list
    start: listChangingSteps(run).length > 0 ? 'if-confirmed' : isResumed ? 'immediately' : 'never',
  };
}
