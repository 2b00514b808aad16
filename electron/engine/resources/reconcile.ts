import { diskFull } from '../../../shared/causes/host.ts';
import type { Resource } from '../../../shared/plan/resources/resource.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { nameOf } from '../../../shared/plan/resources/kind-of.ts';
import type { Ask } from '../node/ask.ts';
import type { ResourceContext } from './context.ts';
import { renderAll } from './documents.ts';
import { diffResource, diffResources, probesOf } from './diff.ts';
import { kindOf } from './kind-of.ts';
import type { DiffInput } from './kind.ts';
import { askInLanes } from './lanes.ts';
import { look } from './observe-batch.ts';
import { naming } from './naming.ts';
import { Progress } from './progress.ts';

/**
 * Applies the resources of a step in their order: those that differ are changed, and then observed again. Neighbours that need
 * only a few requests share a round trip.
 * @throws {ProblemError} `resource.*`, `service.*`, `command.*`, `manifest.*`, `node.*`, `ssh.*`, `root.*`, `bundle.*`, `proof.*`
 */
export async function reconcile(resources: readonly Resource[], context: ResourceContext): Promise<'satisfied' | 'changed'> {
  const contents = await renderAll(resources, context);
  const progress = new Progress(context.emit);
  const known = await look(probesOf(resources, context.node.layout), contents, context);
  const unsatisfied = new Set(diffResources(resources, known).flatMap((j) => (j.state === 'unsatisfied' ? [j.resource] : [])));
  let changed = false;
  let waited = false;
  for (const group of neighbours(resources.filter((resource) => unsatisfied.has(resource) || followsOthers(resource)))) {
    const [first] = group;
    const kind = kindOf(first);
    if ('changes' in kind) {
      await changing(group, context, () => reconcileQuick(group, known, context, progress));
      changed = true;
      continue;
    }
    const lookAgain = () => look(probesOf([first], context.node.layout), contents, context);
    // earlier resources may have changed what this one depends on, or this one itself; a test may have waited for minutes
    const now = changed || waited ? await lookAgain() : known;
    waited ||= 'prove' in kind;
    if ('prove' in kind) {
      await kind.prove(first, context);
      changed ||= kind.disturbs === true;
    } else if (diffResource(first, now).state === 'unsatisfied') {
      await changing(
        [first],
        context,
        async () => (await kind.reconcile(first, context, { known: now, progress })) ?? lookAgain(),
      );
      changed = true;
    }
  }
  return changed ? 'changed' : 'satisfied';
}

function followsOthers(resource: Resource): boolean {
  const kind = kindOf(resource);
  return 'reconcile' in kind && kind.followsOthers?.(resource) === true;
}

type Group = [Resource, ...Resource[]];

/** Groups quick resources that follow each other; each slow one is its own group. */
function neighbours(resources: readonly Resource[]): Group[] {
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
async function changing(
  resources: readonly Resource[],
  context: ResourceContext,
  change: () => Promise<DiffInput>,
): Promise<void> {
  for (const resource of resources) context.emit({ type: 'resource-changing', what: nameOf(resource) });
  const known = await change().catch((error: unknown) => {
    throw onFullDisk(error, resources);
  });
  for (const resource of resources) {
    const [difference] = diffResource(resource, known).detail;
    if (difference) {
      const params = { resource: nameOf(resource), ...difference };
      throw new ProblemError(problem('resource.not-in-place', params, { host: context.node.host }));
    }
    context.emit({ type: 'resource-changed', what: nameOf(resource) });
  }
}

/** If the host's output says that a disk is full, reports that instead of the program's exit status. */
function onFullDisk(error: unknown, resources: readonly Resource[]): unknown {
  if (!(error instanceof ProblemError)) return error;
  const [{ params, host, evidence = [] }] = error.problems;
  if (!evidence.some((line) => diskFull.line.test(line))) return error;
  const named = typeof params['resource'] === 'string' ? params['resource'] : resources.map(nameOf).join(', ').slice(0, 200);
  return new ProblemError(problem('resource.disk-full', { resource: named }, { host, evidence }));
}

async function reconcileQuick(
  resources: readonly Resource[],
  known: DiffInput,
  context: ResourceContext,
  progress: Progress,
): Promise<DiffInput> {
  const { host } = context.node;
  const sendings = new Map<string, () => Promise<Ask<void>>>();
  const asks: Ask<void>[] = [];
  for (const resource of resources) {
    const kind = kindOf(resource);
    if (!('changes' in kind)) continue;
    const sending = kind.sends?.(resource, known);
    if (sending) sendings.set(sending.content, async () => naming(await sending.ask(context, progress), resource, host));
    asks.push(...kind.changes(resource, known).map((ask) => naming(ask, resource, host)));
  }
  await askInLanes(context.node, await Promise.all([...sendings.values()].map((ask) => ask())), context.signal);
  return look(probesOf(resources, context.node.layout), known.contents, context, asks);
}
