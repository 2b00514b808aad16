import {
  isClusterRequest,
  type AnyRequest,
  type OperationId,
  type RequestOf,
  type RunOperation,
} from '../../../shared/operations/requests.ts';
import type { AnyRun } from './deployment.ts';
import type { Prepare } from './prepared-run.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';

type Preparers<K extends RunOperation> = { readonly [P in K]: () => Promise<Prepare<RequestOf<P>, AnyRun>> };

const onlyForAdopted = (): Promise<Prepare<AnyRequest>> =>
  Promise.resolve((_, { workspace }) => Promise.reject(new ProblemError(problem('adopt.not-adopted', { path: workspace.dir }))));
const appImages = () => import('./app/node-images.ts');
const caChange = async () => (await import('./ca-change/prepare.ts')).prepareCaChange;

/**
 * Loads the functions that turn a request into a run that is ready to execute, so that a command starts with only its own. An
 * operation without a planner must have one; an operation with a planner has one only if it needs more than `prepareWithPlanner`.
 */
const preparers: Preparers<Exclude<RunOperation, OperationId>> & Partial<Preparers<OperationId>> = {
  app: async () => (await import('./app/deployed.ts')).prepareOnDeployed,
  'change-endpoint': async () => (await import('./move/prepare-rolling.ts')).prepareEndpointChange,
  deploy: async () => (await appImages()).forJoiningNodes<RequestOf<'deploy'>>((await import('./apply/apply.ts')).prepareApply),
  drill: async () => (await import('./drill/prepare.ts')).prepareDrill,
  'extend-ca': caChange,
  // removes nodes
  leave: async () => (await import('./remove-node/successor.ts')).prepareRemoval,
  move: async () => (await import('./move/prepare.ts')).prepareMove,
  'move-nodes': async () => (await import('./move/prepare-rolling.ts')).prepareNodeMove,
  patch: async () => (await import('./patch/prepare.ts')).preparePatch,
  release: onlyForAdopted,
  renew: async () => (await import('./renew/renew.ts')).prepareRenewal,
  repair: async () => (await appImages()).forLackingNodes((await import('./repair/repair.ts')).prepareRepair),
  restore: async () => (await appImages()).afterRestore((await import('./restore/prepare.ts')).prepareRestore),
  'rotate-ca': caChange,
  'schedule-backup': onlyForAdopted,
  'undo-restore': onlyForAdopted,
  verify: async () => (await import('./verify/verify.ts')).prepareVerify,
};

const byName: Partial<Preparers<RunOperation>> = preparers;
const loadPreparer = <K extends RunOperation>(request: RequestOf<K>): Promise<Prepare<RequestOf<K>, AnyRun>> | undefined =>
  byName[request.operation]?.();

/** Plans any request. */
export const prepareRequest: Prepare<AnyRequest, AnyRun> = async (request, context, signal) => {
  const prepare = await loadPreparer(request);
  if (prepare) return prepare(request, context, signal);
  if (!isClusterRequest(request)) throw new Error(`${request.operation} has neither a planner nor a preparer`);
  return (await import('./cluster-operation.ts')).prepareWithPlanner(request, context, signal);
};
