// An application's run, on a cluster of either kind.
import { z } from 'zod';
import { type AppVersion, namespacesOf, qualified, versionsOf } from '../../../../shared/cluster/apps/state.ts';
import { belongsTo, pick, toWorkloads, workloadTypes } from '../../../../shared/cluster/apps/workloads.ts';
import { address } from '../../../../shared/model/scalars.ts';
import type { AppRequest } from '../../../../shared/operations/app/definition.ts';
import { describeAppImpact, describeReview, type Review } from '../../../../shared/operations/app/review.ts';
import { goBack } from '../../../../shared/operations/app/steps.ts';
import type { AppTask } from '../../../../shared/operations/app/tasks.ts';
import { maxMonitoredServices } from '../../../../shared/operations/monitor-fields.ts';
import type { Probe } from '../../../../shared/operations/run/availability.ts';
import type { Step } from '../../../../shared/plan/plan.ts';
import type { TaskResource } from '../../../../shared/plan/resources/task.ts';
import { step } from '../../../../shared/plan/step-draft.ts';
import { acceptedFor, unacceptedBlockers } from '../../../../shared/preflight/accept.ts';
import { type Finding, warning } from '../../../../shared/preflight/check.ts';
import { problem, type Problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import { openRelease, type Release, verifyRelease } from '../../bundle/release/release.ts';
import { signatureFindings } from '../../bundle/signature/trust.ts';
import { readApplications } from '../../cluster/apps/state.ts';
import { startMonitor } from '../../cluster/availability/monitor.ts';
import { clusterBlobs, heldByAny, readHeldBlobs } from '../../cluster/node-blobs.ts';
import type { BlobDistributor } from '../../hosts/distribution/supply.ts';
import type { Blobs, ResourceHandlers } from '../../resources/context.ts';
import { kindOf } from '../../resources/kind-of.ts';
import { queryNamespaces } from '../../resources/release-pods.ts';
import { concurrently } from '../../util/concurrently.ts';
import { listChangingSteps, type PlannedRun, type RunWithoutSpec } from '../deployment.ts';
import { type PreparedRun, type RunContext, withSummary } from '../prepared-run.ts';
import { diffWithoutSpec } from '../without-spec.ts';
import { lendHelm } from './bring-helm.ts';
import { type Planning, planRelease, planUninstall, planWayBack } from './change.ts';
import { findLackOfSpace } from './disk-space.ts';
import { type AppHosts, type AppSurvey, readRevisions, surveyApplication } from './survey.ts';
import { performTask } from './tasks.ts';

export interface AppCluster extends AppHosts {
  /** Refuses a release for reasons that only this kind of cluster has. */
  readonly refuse?: (release: Release) => readonly Problem[];
  /** Lets the nodes pass blobs on to each other. */
  readonly relay?: (
    run: Pick<PlannedRun, 'plan' | 'diffs'>,
    blobs: Blobs,
    signal: AbortSignal,
  ) => Promise<BlobDistributor | undefined>;
}

/** Opens the request's release, which stays open for the run. @throws {ProblemError} `release.*`, `bundle.*` */
async function openRequested(request: AppRequest, context: RunContext, signal: AbortSignal) {
  if (request.release === undefined) return { release: undefined, findings: [] };
  const { path, version } = request.release;
  const release = await openRelease(path, signal);
  context.closeAfterRun(release);
  if (release.manifest.name !== request.name || release.manifest.version !== version)
    throw new ProblemError(problem('app.file-changed', { path, name: request.name, version }));
  const findings = await signatureFindings(release, false);
  throwAll(unacceptedBlockers(findings, acceptedFor(release.digest, request.accepted ?? [])).map((one) => one.problem));
  return { release, findings };
}

const service = z.object({
  kind: z.literal('Service'),
  metadata: z.object({ name: z.string(), namespace: z.string(), annotations: z.record(z.string(), z.string()).default({}) }),
  spec: z.object({ clusterIP: address, ports: z.array(z.object({ port: z.int(), protocol: z.string() })) }),
});

/** Requests to the release's endpoint, or else connections to each of its Services that stays. @throws {ProblemError} `monitor.no-service` */
function listProbes(items: readonly unknown[], { from, to, changes }: Review, named: readonly string[]): Probe[] {
  const services = pick(service, items);
  const missing = named.filter((name) => !services.some(({ metadata }) => qualified(metadata) === name));
  throwAll(missing.map((name) => problem('monitor.no-service', { name })));
  const { endpoint } = (from && to) ?? {};
  const staying = changes.flatMap(({ type, object, namespace }) =>
    object.kind === 'Service' && ['changed', 'unchanged'].includes(type) ? [`${namespace}/${object.metadata.name}`] : [],
  );
  const wanted = [...named, ...(endpoint ? [] : staying)].slice(0, maxMonitoredServices);
  return services.flatMap(({ metadata, spec: { clusterIP, ports } }): Probe[] => {
    const probe = { id: `Service ${qualified(metadata)}`, address: clusterIP };
    if (endpoint?.namespace === metadata.namespace && endpoint.service === metadata.name)
      return [{ ...probe, kind: 'http', port: endpoint.port, path: endpoint.path }];
    const { port } = ports.find(({ protocol }) => protocol === 'TCP') ?? {};
    return wanted.includes(qualified(metadata)) && port !== undefined ? [{ ...probe, kind: 'tcp', port }] : [];
  });
}

/** What is to be said once a run that has changed the application has failed, by what the cluster then has. */
async function describeOutcome(
  { master, state: { name } }: AppSurvey,
  target: AppVersion | undefined,
  hadReturn: boolean,
): Promise<Problem[]> {
  const states = await readApplications(master, AbortSignal.timeout(40_000)).catch(() => []);
  const { current, attempt, releases = [] } = states.find((one) => one.name === name) ?? {};
  if (attempt) return [problem('app.unfinished', { name, action: attempt.action, version: attempt.target.version })];
  if (!hadReturn || current === undefined || target === undefined || current.at === target.at) return [];
  const isNew = (one: { name: string; namespace: string }) => !current.components.map(qualified).includes(qualified(one));
  const left = releases.filter((one) => isNew(one) && target.components.map(qualified).includes(qualified(one))).map(qualified);
  return [problem('app.returned', { name, version: current.version, failed: target.version, left })];
}

/** @param connect called once the release is known to be usable @throws {ProblemError} if the request is refused */
export async function prepareApp(
  request: AppRequest,
  context: RunContext,
  connect: () => Promise<AppCluster>,
  signal: AbortSignal,
): Promise<PreparedRun<RunWithoutSpec>> {
  const { workspace, stage } = context;
  const { release, findings } = await openRequested(request, context, signal);
  const lentHelm = lendHelm(release, context, signal);
  const cluster = await connect();
  const { fleet } = cluster;
  if (release) throwAll(cluster.refuse?.(release) ?? []);
  const survey = await surveyApplication(cluster, request.name, lentHelm.bring, signal);
  const { master, state, nodes } = survey;

  stage('plan');
  const { services: named = [] } = request;
  const versions = versionsOf(state);
  const namespaces = [...new Set([...namespacesOf(...versions), ...named.map((one) => one.replace(/\/.*/, ''))])];
  const components = release?.manifest.components ?? [];
  const [items, revisionsOf, held] = await Promise.all([
    queryNamespaces(master, `${workloadTypes},services`, namespaces, signal),
    readRevisions(master, [...state.releases, ...components], signal),
    readHeldBlobs(
      nodes.map(({ node }) => node),
      signal,
    ),
  ]);
  if (items === undefined) throw new ProblemError(problem('app.api-failed', {}, { host: master.host }));
  const workloads = toWorkloads(items).filter((one) => one.kind !== 'Job' && belongsTo(one, state.releases));
  const tasks = new Map<TaskResource, AppTask>();
  const task = (work: AppTask): TaskResource => {
    const resource = { kind: 'task', name: work.do, details: [] } as const;
    tasks.set(resource, work);
    return resource;
  };
  const planning: Planning = {
    request,
    survey,
    workloads,
    revisionsOf,
    held: heldByAny(held),
    task,
    context,
    signal,
  };
  const change = await (release
    ? planRelease(planning, release)
    : request.action === 'rollback'
      ? planWayBack(planning)
      : planUninstall(planning));
  const { review, warnings = [], cleanup = [], unsaved = {} } = change;
  const probes = review ? listProbes(items, review, named) : [];

  const oldPods = new Set(workloads.flatMap(({ pods }) => pods.map(({ metadata }) => metadata.uid)));
  const handlers: ResourceHandlers = {
    task: async (resource, taskContext) => {
      const work = tasks.get(resource);
      if (work) await performTask(work, survey, { ...change, oldPods }, taskContext);
    },
  };
  const blobs = clusterBlobs({ manifests: [...(release ? [release.manifest] : []), ...versions], file: release, held }, signal);
  const kubernetes = survey.kubernetesNodes[0]?.status.nodeInfo.kubeletVersion.replace(/^v/, '') ?? '';
  const planned = change.steps.map((draft) => step(draft, 0));
  const run = await diffWithoutSpec(context, { fleet, steps: planned, kubernetes, extension: { handlers }, blobs }, signal);
  const changes = listChangingSteps(run);
  const blobsFor = (steps: readonly Step[]): string[] =>
    steps
      .flatMap(({ id }) => run.diffs.get(id) ?? [])
      .flatMap(({ resource, detail }) => kindOf(resource).blobs?.(resource, detail) ?? []);
  const lackOfSpace = await concurrently(nodes, 32, ({ name, node }) => {
    const lacking = new Set(blobsFor(changes.filter(({ host }) => host === name))).difference(held.get(node) ?? new Set());
    return findLackOfSpace(
      node,
      [...lacking].reduce((sum, digest) => sum + blobs.size(digest), 0),
      signal,
    );
  });
  throwAll(lackOfSpace.flat());
  const progress = { hasBegun: false };
  const refuseIfChanged = async (abort: AbortSignal) => {
    const latest = (await readApplications(master, abort)).find(({ name }) => name === state.name);
    if (JSON.stringify(latest) !== JSON.stringify(versions.length > 0 ? state : undefined))
      throw new ProblemError(problem('app.changed-meanwhile', { name: state.name }));
  };
  const deployment: RunWithoutSpec = {
    ...run,
    cleanup,
    masters: cluster.hosts.flatMap((host) => (host.master && fleet.nodes.has(host.name) ? [host.name] : [])),
    warnings: [...findings, ...warnings.map((cause): Finding => ({ check: request.operation, ...warning(cause) }))],
    describeImpact: review && (({ typicalSeconds }) => describeAppImpact(review, typicalSeconds)),
    services: {
      verifyBlobs: async (abort) => {
        const needed = blobsFor(changes);
        if (release && needed.length > 0) await verifyRelease(release, { needed, signal: abort });
      },
      startBlobTransfer: async (abort) => cluster.relay?.(run, blobs, abort),
      startMonitor: () => {
        const monitoring = {
          probes,
          periodMs: 500,
          timeoutMs: 3000,
          from: nodes.map(({ name }) => name).toReversed(),
          disruptiveSteps: [],
        };
        return Promise.resolve(probes.length > 0 ? startMonitor(monitoring, fleet.nodes, undefined) : undefined);
      },
    },
    createRecorder: () => ({
      leaseOwner: changes.length > 0 ? workspace.cluster.uid : undefined,
      admit: refuseIfChanged,
      beforeStep: ({ phase }) => Promise.resolve(void (progress.hasBegun ||= phase === 'application')),
      adviseAfterFailure: async () =>
        progress.hasBegun
          ? describeOutcome(
              survey,
              review?.to,
              cleanup.some(({ kind }) => kind === goBack),
            )
          : [],
    }),
  };
  return {
    ...withSummary(deployment, review ? describeReview(review) : []),
    start: changes.length > 0 ? 'if-confirmed' : 'immediately',
    storesSecrets: Object.keys(unsaved).length > 0,
    beforeStart: async () => {
      lentHelm.keep();
      // before the cluster gets a generated password
      if (Object.keys(unsaved).length > 0) await workspace.vault.setAll(unsaved);
    },
  };
}
