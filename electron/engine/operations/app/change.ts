// Plans each action from what the cluster has.
import { findReleaseProblems } from '../../../../shared/bundle/release/fit.ts';
import { releaseImages } from '../../../../shared/bundle/release/parts.ts';
import { listStale } from '../../../../shared/cluster/apps/rollout.ts';
import { type AppVersion, qualified, stateLabel, versionsOf } from '../../../../shared/cluster/apps/state.ts';
import { belongsTo, type Workload } from '../../../../shared/cluster/apps/workloads.ts';
import { findReleaseConflicts } from '../../../../shared/components/application/chart/ownership.ts';
import type { KubernetesObject } from '../../../../shared/model/text/kubernetes-yaml.ts';
import { hashRevision } from '../../../../shared/model/text/revision.ts';
import type { AppRequest } from '../../../../shared/operations/app/definition.ts';
import {
  annotated,
  diffObjects,
  listImmutableChanges,
  nameObject,
  type ObjectChange,
} from '../../../../shared/cluster/apps/objects.ts';
import {
  type AppPlan,
  type AppSite,
  findGoodRevision,
  isInstalled,
  listDropped,
  needsInstall,
  planConvergence,
  planRemoval,
  planRollback,
  planStaging,
  planUpdate,
} from '../../../../shared/operations/app/plan.ts';
import { hooksFor, listReplacedTags, type Review } from '../../../../shared/operations/app/review.ts';
import { findObstacle, findUnbindable, findUnschedulable } from '../../../../shared/cluster/apps/scheduling.ts';
import { resolveSettings } from '../../../../shared/operations/app/settings.ts';
import type { DeclareTask } from '../../../../shared/operations/app/tasks.ts';
import {
  allowsRollback,
  chooseRollbackTarget,
  findSharingProblems,
  findVersionProblems,
  mayReturn,
} from '../../../../shared/operations/app/versions.ts';
import type { HelmRelease } from '../../../../shared/plan/resources/command.ts';
import { problem, type Problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import type { Release } from '../../bundle/release/release.ts';
import { concurrently } from '../../util/concurrently.ts';
import type { RunContext } from '../prepared-run.ts';
import { readRevision, renderComponent, type RenderedComponent } from './charts.ts';
import { findExisting, inNamespace } from './objects.ts';
import { resolveSecrets } from './secrets.ts';
import { type AppSurvey, listNamespaces } from './survey.ts';
import type { TaskInputs } from './tasks.ts';

export interface Planning extends Pick<AppSite, 'revisionsOf'> {
  readonly request: AppRequest;
  readonly survey: AppSurvey;
  /** The application's workloads now. */
  readonly workloads: readonly Workload[];
  /** The blobs that at least one node has. */
  readonly held: ReadonlySet<string>;
  readonly task: DeclareTask;
  readonly context: RunContext;
  readonly signal: AbortSignal;
}

export interface AppChange extends AppPlan, Omit<TaskInputs, 'oldPods'> {
  /** Absent if no object and no pod changes. */
  readonly review?: Review;
  readonly warnings?: readonly Problem[];
  /** The passwords for the vault, by their names. */
  readonly unsaved?: Readonly<Record<string, string>>;
}

const siteOf = ({ survey, task, revisionsOf }: Planning): AppSite => ({
  ...survey,
  master: { name: survey.master.host },
  revisionsOf,
  task,
});

/** The number of the revision whose objects the cluster has. */
function findRunning({ revisionsOf }: AppSite, release: HelmRelease, prefersLatest = false): number | undefined {
  const revisions = revisionsOf(release);
  const latest = revisions.at(-1);
  const running = (prefersLatest ? undefined : revisions.findLast(({ status }) => status === 'deployed')) ?? latest;
  return latest?.status === 'uninstalled' ? undefined : running?.number;
}

/** What uninstalling the releases that a version does not have will do. */
async function reviewDropped(planning: Planning, site: AppSite, version: AppVersion | undefined) {
  const all = await concurrently(listDropped(site, version), 2, async (release) => {
    const { objects, hooks } = await readRevision(planning.survey, release, findRunning(site, release), planning.signal);
    return { changes: diffObjects(objects, [], release.namespace), hooks: hooksFor('delete', hooks) };
  });
  return { changes: all.flatMap(({ changes }) => changes), hooks: all.flatMap(({ hooks }) => hooks) };
}

/** A node that misses a reused tag would run the old code under it when it returns. */
function judgeUnreachable({ unreachable }: AppSurvey, replaced: readonly string[]): Problem[] {
  if (unreachable.length > 0 && replaced.length > 0)
    throw new ProblemError(problem('app.tag-needs-nodes', { nodes: unreachable, tags: replaced }));
  return unreachable.length > 0 ? [problem('app.nodes-left-out', { nodes: unreachable })] : [];
}

/** Objects that Helm would refuse to take over, and CRDs that are somebody else's and so stay as they are. */
async function findForeign({ survey, signal }: Planning, rendered: RenderedComponent, changes: readonly ObjectChange[]) {
  const { component, prerequisites } = rendered;
  const added = changes.filter(({ type }) => type === 'added').map(({ object }) => inNamespace(object, component.namespace));
  const definitions = prerequisites.filter(({ kind }) => kind === 'CustomResourceDefinition');
  const existing = await findExisting(survey.master, [...added, ...definitions], signal);
  const { crds = [], others = [] } = Object.groupBy(existing, (one) =>
    definitions.map(nameObject).includes(nameObject(one)) ? 'crds' : 'others',
  );
  return {
    objects: others.filter((one) => !belongsTo(one, [component])).map(nameObject),
    crds: crds.filter(({ metadata }) => metadata.annotations[stateLabel] !== survey.state.name).map(nameObject),
  };
}

/** Helm stores a release in its namespace, so that is created first. If the chart defines it, Helm must recognise it. */
const ownNamespaces = ({ component, objects }: RenderedComponent): KubernetesObject[] =>
  objects
    .filter(({ kind }) => kind === 'Namespace')
    .map(({ apiVersion, kind, metadata: { name } }) => ({
      apiVersion,
      kind,
      metadata: {
        name,
        labels: { 'app.kubernetes.io/managed-by': 'Helm' },
        annotations: { 'meta.helm.sh/release-name': component.name, 'meta.helm.sh/release-namespace': component.namespace },
      },
    }));

function toVersion(
  { survey, context }: Planning,
  release: Release,
  rendered: readonly RenderedComponent[],
  settings: AppVersion['settings'],
): AppVersion {
  const { manifest, digest } = release;
  const parts = releaseImages(manifest);
  const components = rendered.map(({ component, chart, objects, hooks }) => {
    const { name, namespace, timeoutSeconds, images } = component;
    const source = manifest.parts.find((part) => part.name === (component.kind === 'chart' ? component.chart : component.file));
    const digests = parts.filter((image) => images.includes(image.name)).map((image) => image.digest);
    const namespaces = [...objects, ...hooks].flatMap(({ metadata }) => (metadata.namespace ? [metadata.namespace] : []));
    const revision = hashRevision(JSON.stringify([source?.digest, chart.values, digests]));
    return { name, namespace, revision, namespaces: [...new Set([namespace, ...namespaces])], timeoutSeconds };
  });
  return {
    version: manifest.version,
    digest,
    rollback: allowsRollback(survey.state, manifest),
    components,
    parts,
    settings,
    secrets: manifest.secrets.map(({ name, namespace }) => ({ name, namespace })),
    endpoint: manifest.endpoint,
    at: Date.now(),
    by: context.who,
  };
}

/** @throws {ProblemError} why the release cannot be installed */
export async function planRelease(planning: Planning, release: Release): Promise<AppChange> {
  const { request, survey, workloads, held, context, signal } = planning;
  const { state, nodes, kubernetesNodes, others, master } = survey;
  const { manifest, digest } = release;
  const { current, attempt } = state;
  const { settings, refused, dropped } = resolveSettings(
    manifest.settings,
    versionsOf(state)[0]?.settings ?? {},
    request.settings ?? {},
  );
  const site = siteOf(planning);
  throwAll([
    ...findVersionProblems(state, { ...manifest, digest }, request),
    ...findReleaseProblems(release, { installed: current?.version, archs: nodes.map(({ arch }) => arch), held }),
    ...findSharingProblems(manifest, others),
    ...manifest.components.flatMap((one) => findReleaseConflicts(one, site.revisionsOf(one))),
    ...refused,
  ]);

  const components = await concurrently(manifest.components, 2, async (component) => {
    const isUpgrade = !needsInstall(site.revisionsOf(component));
    const [rendered, running] = await Promise.all([
      renderComponent(component, { ...survey, release, settings, isUpgrade }, signal),
      readRevision(survey, component, findRunning(site, component), signal, ['manifest']),
    ]);
    const changes = diffObjects(running.objects, rendered.objects, component.namespace);
    return { ...rendered, isUpgrade, changes, foreign: await findForeign(planning, rendered, changes) };
  });
  const built = toVersion(planning, release, components, settings);
  const isRepair = current?.digest === digest && JSON.stringify(current.settings) === JSON.stringify(settings);
  const target = isRepair ? current : built;
  const pending = components.filter((_, index) =>
    target.components.slice(index, index + 1).some((one) => !isInstalled(site, one)),
  );
  const changes = components.flatMap((one) =>
    pending.includes(one) ? one.changes : diffObjects(one.objects, one.objects, one.component.namespace),
  );
  const hooks = pending.flatMap((one) => hooksFor(one.isUpgrade ? 'upgrade' : 'install', one.hooks));
  const objectsOf = (...types: readonly string[]) =>
    changes.filter(({ type }) => types.includes(type)).map(({ object }) => object);
  throwAll([
    ...components.flatMap(({ component: { name }, foreign: { objects } }) =>
      objects.length > 0 ? [problem('app.objects-foreign', { component: name, objects: objects.slice(0, 20) })] : [],
    ),
    ...changes.flatMap((one) =>
      listImmutableChanges(one).map((field) => problem('app.immutable', { object: nameObject(one.object), field })),
    ),
    ...findUnschedulable([...objectsOf('added', 'changed'), ...hooks], kubernetesNodes, findObstacle),
    ...findUnbindable(objectsOf('added'), [...survey.clusterObjects, ...components.flatMap(({ objects }) => objects)]),
  ]);
  const replaced = listReplacedTags(current, target);
  if (request.action === 'stage') return { ...planStaging(site, target), warnings: judgeUnreachable(survey, []) };

  const foreignCrds = components.flatMap(({ foreign }) => foreign.crds);
  const warnings = [
    ...judgeUnreachable(survey, replaced),
    ...(dropped.length > 0 ? [problem('app.settings-dropped', { names: dropped })] : []),
    ...(foreignCrds.length > 0 ? [problem('app.crds-foreign', { objects: foreignCrds.slice(0, 20) })] : []),
  ];
  const secrets = await resolveSecrets(manifest, request.typedSecrets ?? [], master, context, signal);
  const changedSecrets = [...new Set([...secrets.changed, ...(attempt?.changedSecrets ?? [])])];
  const stale = listStale(workloads, target.parts, { tags: replaced, secrets: changedSecrets });
  if (isRepair && !attempt && pending.length + stale.length + secrets.objects.length === 0)
    return { ...planConvergence(site, target), warnings, unsaved: secrets.unsaved };

  const prerequisites = components.flatMap((one) => [
    ...one.prerequisites
      .filter((object) => !foreignCrds.includes(nameObject(object)))
      .map((object) => annotated(object, { [stateLabel]: state.name })),
    ...ownNamespaces(one),
  ]);
  const wanted = new Set([...manifest.components, ...manifest.secrets].map(({ namespace }) => namespace));
  const namespaces = [...wanted.difference(new Set(listNamespaces(survey)))];
  const canReturn = current?.components.every((one) => findGoodRevision(site, one)) === true;
  const returns = canReturn && mayReturn(state, manifest);
  const removed = await reviewDropped(planning, site, target);
  const restarts = stale
    .map(nameObject)
    .filter(
      (name) =>
        !changes.some((one) => nameObject(one.object) === name && one.fields.some((field) => field.startsWith('spec.template'))),
    );
  return {
    ...planUpdate(site, {
      target,
      prerequisites,
      namespaces,
      changedSecrets,
      hasTest: manifest.test !== undefined,
      returns,
      isRepair,
    }),
    release: manifest,
    charts: new Map(components.map(({ component, chart }) => [component.name, chart])),
    secrets: secrets.objects,
    unsaved: secrets.unsaved,
    warnings,
    review: {
      action: request.action,
      name: state.name,
      from: current,
      to: target,
      changes: [...changes, ...removed.changes],
      hooks: [...hooks, ...removed.hooks],
      prerequisites: components.flatMap((one) => one.prerequisites).filter((one) => !foreignCrds.includes(nameObject(one))),
      restarts,
      secrets: secrets.written,
      returns,
    },
  };
}

/** @throws {ProblemError} why there is no way back */
export async function planWayBack(planning: Planning): Promise<AppChange> {
  const { request, survey, workloads, held, signal } = planning;
  const { state, nodes } = survey;
  const { name, current, attempt } = state;
  if (versionsOf(state).length === 0) throw new ProblemError(problem('app.not-installed', { name }));
  const site = siteOf(planning);
  if (current && state.rolledBack === request.requestedAt) return planConvergence(site, current);
  const target = chooseRollbackTarget(state, request);
  const lostImages = target.parts.filter(
    ({ arch, digest, blobs }) =>
      nodes.some((node) => node.arch === arch) && ![{ digest }, ...blobs].every((blob) => held.has(blob.digest)),
  );
  const lost = [
    ...target.components.filter((one) => !findGoodRevision(site, one)).map(qualified),
    ...lostImages.map((one) => one.name),
  ];
  if (lost.length > 0) throw new ProblemError(problem('app.version-gone', { name, version: target.version, lost }));
  const components = await concurrently(target.components, 2, async (component) => {
    const running = await readRevision(survey, component, findRunning(site, component, true), signal, ['manifest']);
    const good = await readRevision(survey, component, findGoodRevision(site, component)?.number, signal);
    const hooks = isInstalled(site, component) ? [] : hooksFor('rollback', good.hooks);
    return { changes: diffObjects(running.objects, good.objects, component.namespace), hooks };
  });
  const all = [...components, await reviewDropped(planning, site, target)];
  const from = target === current ? attempt?.target : current;
  const replaced = listReplacedTags(from, target);
  const restarts = listStale(workloads, target.parts, { tags: replaced, secrets: attempt?.changedSecrets ?? [] }).map(nameObject);
  const [changes, hooks] = [all.flatMap((one) => one.changes), all.flatMap((one) => one.hooks)];
  return {
    ...planRollback(site, target, request.requestedAt),
    warnings: [...judgeUnreachable(survey, replaced), problem('app.data-stays', { name, version: from?.version ?? '' })],
    review: { action: 'rollback', name, from, to: target, changes, hooks, restarts },
  };
}

/** @throws {ProblemError} `app.not-installed` */
export async function planUninstall(planning: Planning): Promise<AppChange> {
  const { survey } = planning;
  const { name, current } = survey.state;
  const [newest] = versionsOf(survey.state);
  if (newest === undefined) throw new ProblemError(problem('app.not-installed', { name }));
  const site = siteOf(planning);
  return {
    ...planRemoval(site, newest),
    warnings: judgeUnreachable(survey, []),
    review: {
      action: 'remove',
      name,
      from: current ?? newest,
      to: undefined,
      ...(await reviewDropped(planning, site, undefined)),
      restarts: [],
    },
  };
}
