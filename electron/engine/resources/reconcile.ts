import { diskFull } from '../../../shared/causes/host.ts';
import type { Resource } from '../../../shared/plan/resources/resource.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { nameOf } from '../../../shared/plan/resources/kind-of.ts';
import type { NodeRequest } from '../node/request.ts';
import type { ResourceContext } from './context.ts';
import { renderAll } from './documents.ts';
import { diffResource, diffResources, collectProbes } from './diff.ts';
import { kindOf } from './kind-of.ts';
import type { DiffInput } from './kind.ts';
import { uploadInParallel } from './parallel-upload.ts';
import { observeBatch } from './observe-batch.ts';
import { withResourceName } from './with-resource-name.ts';
import { task } from './task.ts';
import { Progress } from './progress.ts';

/**
 * Applies a step's resources in order: those that differ are changed and then observed again. Adjacent quick resources (whose
 * change is only a few requests to the host) share a round trip.
 * @throws {ProblemError} `resource.*`, `service.*`, `command.*`, `manifest.*`, `node.*`, `ssh.*`, `root.*`, `bundle.*`, `proof.*`
 */
export async function reconcile(resources: readonly Resource[], context: ResourceContext): Promise<'satisfied' | 'changed'> {
  const [head, ...rest] = resources;
  // what follows a task would have to be observed again after it
  if (head?.kind === 'task') {
    await task.runCheck(head, context);
    await reconcile(rest, context);
    return 'changed';
  }
  const contents = await renderAll(resources, context);
  const progress = new Progress(context.emit);
  const current = await observeBatch(collectProbes(resources, context.node.layout), contents, context);
  const unsatisfied = new Set(
    diffResources(resources, current).flatMap((diff) => (diff.state === 'unsatisfied' ? [diff.resource] : [])),
  );
  let changed = false;
  let ranHealthCheck = false;
  const written = new Set<string>();
  for (const group of groupResources(resources.filter((resource) => unsatisfied.has(resource) || dependsOnEarlier(resource)))) {
    const [first] = group;
    const kind = kindOf(first);
    if ('changes' in kind) {
      await changeAndVerify(group, context, () => reconcileQuick(group, current, context, progress));
      for (const resource of group) if ('path' in resource) written.add(resource.path);
      changed = true;
      continue;
    }
    const observeAgain = () => observeBatch(collectProbes([first], context.node.layout), contents, context);
    // earlier resources may have changed this one or what it depends on, and a health check may have taken minutes
    const latest = changed || ranHealthCheck ? { ...(await observeAgain()), written, atStart: current.observed } : current;
    ranHealthCheck ||= 'runCheck' in kind;
    if ('runCheck' in kind) {
      await kind.runCheck(first, context);
      changed ||= kind.isDisruptive === true;
    } else if (diffResource(first, latest).state === 'unsatisfied') {
      await changeAndVerify(
        [first],
        context,
        async () => (await kind.reconcile(first, context, { current: latest, progress })) ?? observeAgain(),
      );
      changed = true;
    }
  }
  return changed ? 'changed' : 'satisfied';
}

function dependsOnEarlier(resource: Resource): boolean {
  const kind = kindOf(resource);
  return 'reconcile' in kind && kind.dependsOnEarlier?.(resource) === true;
}

type Group = [Resource, ...Resource[]];

/** Groups quick resources that follow each other; each slow one is its own group. */
function groupResources(resources: readonly Resource[]): Group[] {
  const isQuick = (resource: Resource) => 'changes' in kindOf(resource);
  const groups: Group[] = [];
  for (const resource of resources) {
    const last = groups.at(-1);
    if (last && isQuick(last[0]) && isQuick(resource)) last.push(resource);
    else groups.push([resource]);
  }
  return groups;
}

/** Changes resources and verifies that they are satisfied afterwards. `change` returns what was observed. */
async function changeAndVerify(
  resources: readonly Resource[],
  context: ResourceContext,
  change: () => Promise<DiffInput>,
): Promise<void> {
  for (const resource of resources) context.emit({ type: 'resource-changing', what: nameOf(resource) });
  const current = await change().catch((error: unknown) => {
    throw mapDiskFullError(error, resources);
  });
  for (const resource of resources) {
    const [difference] = diffResource(resource, current).detail;
    if (difference) {
      const params = { resource: nameOf(resource), ...difference };
      throw new ProblemError(problem('resource.not-in-place', params, { host: context.node.host }));
    }
    context.emit({ type: 'resource-changed', what: nameOf(resource) });
  }
}

/** If the host's output says that a disk is full, reports that instead of the command's exit status. */
function mapDiskFullError(error: unknown, resources: readonly Resource[]): unknown {
  if (!(error instanceof ProblemError)) return error;
  const [{ params, host, evidence = [] }] = error.problems;
  if (!evidence.some((line) => diskFull.pattern.test(line))) return error;
  const resourceName =
    typeof params['resource'] === 'string' ? params['resource'] : resources.map(nameOf).join(', ').slice(0, 200);
  return new ProblemError(problem('resource.disk-full', { resource: resourceName }, { host, evidence }));
}

async function reconcileQuick(
  resources: readonly Resource[],
  current: DiffInput,
  context: ResourceContext,
  progress: Progress,
): Promise<DiffInput> {
  const { host } = context.node;
  const uploads = new Map<string, () => Promise<NodeRequest<void>>>();
  const requests: NodeRequest<void>[] = [];
  for (const resource of resources) {
    const kind = kindOf(resource);
    if (!('changes' in kind)) continue;
    const upload = kind.upload?.(resource, current);
    if (upload)
      uploads.set(upload.content, async () => withResourceName(await upload.buildRequest(context, progress), resource, host));
    requests.push(...kind.changes(resource, current).map((request) => withResourceName(request, resource, host)));
  }
  await uploadInParallel(context.node, await Promise.all([...uploads.values()].map((request) => request())), context.signal);
  return observeBatch(collectProbes(resources, context.node.layout), current.contents, context, requests);
}
