// Other operations bring the applications' images too: to a node that joins, to one that has lost them, and after a restore. They
// come from the nodes that have them, so no release's file is needed.
import { archOf } from '../../../../shared/bundle/resources.ts';
import { imageTags, isPinnedName, pinnedImages, pinnedPrefix, versionRollout } from '../../../../shared/cluster/apps/images.ts';
import { versionsOf } from '../../../../shared/cluster/apps/state.ts';
import type { SiteNode } from '../../../../shared/cluster/site.ts';
import { sendImages, settle } from '../../../../shared/operations/app/steps.ts';
import { targetsOf } from '../../../../shared/operations/impact.ts';
import { sortTopologically } from '../../../../shared/operations/planner/topological.ts';
import { changeList } from '../../../../shared/operations/summary.ts';
import type { Step } from '../../../../shared/plan/plan.ts';
import type { Resource } from '../../../../shared/plan/resources/resource.ts';
import type { TaskResource } from '../../../../shared/plan/resources/task.ts';
import { step, stepId } from '../../../../shared/plan/step-draft.ts';
import * as core from '../../../../shared/plan/steps/core.ts';
import { problem, type Problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { readApplications } from '../../cluster/apps/state.ts';
import { clusterBlobs, heldByAny, readHeldBlobs } from '../../cluster/node-blobs.ts';
import { queryImages } from '../../node/image-verbs.ts';
import type { Node } from '../../node/node.ts';
import type { ResourceHandlers } from '../../resources/context.ts';
import { observeAll } from '../../resources/observe.ts';
import { reconcile } from '../../resources/reconcile.ts';
import { concurrently } from '../../util/concurrently.ts';
import { type Deployment, diffPlan, listChangingSteps } from '../deployment.ts';
import type { Prepare, PreparedRun } from '../prepared-run.ts';

const orElse =
  <T>(fallback: T) =>
  (error: unknown): T => {
    if (!(error instanceof ProblemError)) throw error;
    return fallback;
  };

/** The hosts with images of any application. */
async function listHolders({ fleet, site }: Deployment, signal: AbortSignal): Promise<Node[]> {
  const nodes = site.nodes.flatMap(({ name }) => fleet.nodes.get(name) ?? []);
  const holders = await concurrently(nodes, 32, async (node) => {
    const [images = []] = await node
      .request([queryImages(node.layout.containerdSocket, [pinnedPrefix])], signal)
      .catch(orElse([]));
    return images.some(({ name }) => isPinnedName(name)) ? [node] : [];
  });
  return holders.flat();
}

/** What the cluster's applications want on a node, as far as the holders have it. @throws {ProblemError} `app.api-failed` */
async function readSupply({ fleet, site }: Deployment, holders: readonly Node[], signal: AbortSignal) {
  const master = fleet.nodes.get(site.first.name);
  const states = master ? await readApplications(master, signal) : [];
  const held = await readHeldBlobs(holders, signal);
  const digests = heldByAny(held);
  const archs = new Set(site.nodes.map(archOf));
  const applications = states.map((state) => ({
    name: state.name,
    running: state.attempt ? undefined : state.current,
    wanted: versionsOf(state)[0]?.parts.filter(({ arch }) => archs.has(arch)) ?? [],
    versions: versionsOf(state).map(({ parts }) => ({
      parts: parts.filter(({ digest, blobs }) => digests.has(digest) && blobs.every((blob) => digests.has(blob.digest))),
    })),
  }));
  return {
    blobsFor: (abort: AbortSignal) => clusterBlobs({ manifests: states.flatMap(versionsOf), held }, abort),
    resourcesFor: (node: SiteNode): Resource[] =>
      applications.flatMap(({ name, versions }) => [
        pinnedImages(name, versions, archOf(node)),
        ...versions.slice(0, 1).map((newest) => imageTags(name, newest, archOf(node))),
      ]),
    rollouts: applications.flatMap(({ running, versions: [newest] }) =>
      running && newest ? [versionRollout({ ...running, ...newest })] : [],
    ),
    lost: applications.flatMap(({ name, wanted, versions: [newest] }) => {
      const images = wanted.filter((image) => !newest?.parts.includes(image)).map((image) => image.name);
      return images.length > 0 ? [problem('app.images-lost', { name, images })] : [];
    }),
  };
}

interface ImageSteps {
  readonly nodes: readonly SiteNode[];
  readonly holders: readonly Node[];
  /** The steps that a node's step waits for, and the one that waits for it. */
  readonly after: (node: SiteNode) => readonly Step[];
  readonly before?: (node: SiteNode) => string;
  /** Whether pods may have started before their tags were moved. */
  readonly restartsPods?: true;
}

/** Adds a task for each node, because these images are not in the run's bundle. The state is read when the first of them runs. */
async function withImageSteps(
  prepared: PreparedRun,
  { nodes, holders, after, before, restartsPods }: ImageSteps,
  signal: AbortSignal,
): Promise<PreparedRun> {
  const { deployment } = prepared;
  const { plan, contextOf, extension } = deployment;
  if (nodes.length === 0 || holders.length === 0) return prepared;
  const task: TaskResource = { kind: 'task', name: sendImages.title, details: [] };
  const restart: TaskResource = { ...task, name: settle.title };
  const imports = nodes.map((node) =>
    step({ phase: 'application', kind: sendImages, node, needs: after(node).map(({ id }) => id), resources: [task] }, 0),
  );
  const last = { phase: 'application', kind: settle, node: deployment.site.first, resources: [restart] } as const;
  const added = [...imports, ...(restartsPods ? [step({ ...last, needs: imports.map(({ id }) => id) }, 0)] : [])];
  const waiting = new Map(nodes.map((node) => [before?.(node), stepId(sendImages, node)]));
  const steps = plan.steps.map((one) => ({ ...one, needs: [...one.needs, ...[waiting.get(one.id) ?? []].flat()] }));
  const supplied: { supply?: Awaited<ReturnType<typeof readSupply>> } = {};
  const handlers: ResourceHandlers = {
    ...extension?.handlers,
    task: async (resource, context) => {
      const node = nodes.find(({ name }) => name === context.node.host);
      if (![task, restart].includes(resource) || node === undefined) return extension?.handlers.task?.(resource, context);
      const supply = (supplied.supply ??= await readSupply(deployment, holders, context.signal));
      await reconcile(resource === restart ? supply.rollouts : supply.resourcesFor(node), {
        ...context,
        blobs: supply.blobsFor(context.signal),
        blobDeliveries: undefined,
      });
      return undefined;
    },
  };
  const findNotices = async (abort: AbortSignal): Promise<Problem[]> => [
    ...((await deployment.findNotices?.(abort)) ?? []),
    ...(supplied.supply?.lost ?? []),
  ];
  return {
    ...prepared,
    start: 'if-confirmed',
    summary: (language) => (prepared.start === 'if-confirmed' ? prepared.summary(language) : changeList(added, language)),
    deployment: {
      ...deployment,
      plan: { ...plan, steps: sortTopologically([...steps, ...added]) },
      diffs: new Map([...deployment.diffs, ...(await diffPlan({ ...plan, steps: added }, contextOf, signal))]),
      extension: { ...extension, handlers },
      findNotices,
    },
  };
}

/** A node gets them before it joins, so that no pod arrives first. */
export const forJoiningNodes =
  <Request>(prepare: Prepare<Request>): Prepare<Request> =>
  async (request, context, signal) => {
    const prepared = await prepare(request, context, signal);
    const { deployment } = prepared;
    const { site, plan } = deployment;
    const joining = site.scope.kind === 'reconcile' ? targetsOf({ steps: listChangingSteps(deployment) }, core.join) : [];
    if (joining.length === 0) return prepared;
    const steps: ImageSteps = {
      nodes: site.nodes.filter(({ name }) => joining.includes(name)),
      holders: await listHolders(deployment, signal),
      after: (node) => plan.steps.filter(({ id }) => id === stepId(core.images, node)),
      before: (node) => stepId(core.join, node),
    };
    return withImageSteps(prepared, steps, signal);
  };

/** The nodes that lack any get them after their repair. Without an API server it is unknown which do. */
export const forLackingNodes =
  <Request extends { readonly nodes?: readonly string[] | undefined }>(prepare: Prepare<Request>): Prepare<Request> =>
  async (request, context, signal) => {
    const prepared = await prepare(request, context, signal);
    const { deployment } = prepared;
    const { site, plan, contextOf } = deployment;
    const holders = await listHolders(deployment, signal);
    const supply = holders.length > 0 ? await readSupply(deployment, holders, signal).catch(orElse(undefined)) : undefined;
    if (supply === undefined) return prepared;
    const chosen = site.nodes.filter(({ name }) => request.nodes?.length === 0 || request.nodes?.includes(name) !== false);
    const lacking = await concurrently(chosen, 32, async (node) => {
      const diffs = await observeAll(
        supply.resourcesFor(node),
        contextOf(node.name, () => undefined, signal),
      ).catch(orElse([]));
      return diffs.some(({ state }) => state === 'unsatisfied') ? [node] : [];
    });
    const after = ({ name }: SiteNode) => plan.steps.filter(({ host, phase }) => host === name && phase !== 'verify');
    return withImageSteps(prepared, { nodes: lacking.flat(), holders, after }, signal);
  };

/** The restored data may have another version of an application, whose tags name other images. */
export const afterRestore =
  <Request>(prepare: Prepare<Request>): Prepare<Request> =>
  async (request, context, signal) => {
    const prepared = await prepare(request, context, signal);
    const { deployment } = prepared;
    const { site, plan } = deployment;
    return withImageSteps(
      prepared,
      { nodes: site.nodes, holders: await listHolders(deployment, signal), after: () => plan.steps, restartsPods: true },
      signal,
    );
  };
