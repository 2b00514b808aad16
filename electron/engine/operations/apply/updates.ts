import type { ClusterRecord } from '../../../../shared/cluster/record.ts';
import type { Site } from '../../../../shared/cluster/site.ts';
import { type ComparedPart, needsRestart, type OutdatedItem } from '../../../../shared/health/outdated/compare.ts';
import { editConflicts } from '../../../../shared/health/outdated/findings.ts';
import { type Part, partId } from '../../../../shared/health/outdated/part.ts';
import type { HoldReason } from '../../../../shared/health/problems/outdated.ts';
import { chooseUpdates, type UpdatePolicy, type Updates } from '../../../../shared/operations/apply/updates.ts';
import { renderParts } from '../../../../shared/operations/planner/parts/render.ts';
import { listOpenRuns } from '../../../../shared/operations/unfinished/rules.ts';
import type { Plan } from '../../../../shared/plan/plan.ts';
import type { Resource } from '../../../../shared/plan/resources/resource.ts';
import { nameOf } from '../../../../shared/plan/resources/kind-of.ts';
import { applicationData, requestsApplications, reviewApplicationData } from '../../../../shared/preflight/application-data.ts';
import type { Finding } from '../../../../shared/preflight/check.ts';
import { type Problem, problem } from '../../../../shared/problems/problem.ts';
import { compareCluster, objectsRequest } from '../../cluster/examine/compare.ts';
import type { ClusterCheckResult } from '../../cluster/status.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { read } from '../../node/verbs.ts';
import type { ResourceContext, ResourceDiff } from '../../resources/context.ts';
import { observeAll } from '../../resources/observe.ts';
import { concurrently } from '../../util/concurrently.ts';
import { withChartVersions } from './chart-versions.ts';
import { findDroppedObjects } from './dropped-objects.ts';
import type { PlannedRun } from '../deployment.ts';

type Health = NonNullable<ClusterCheckResult['health']>;

/** Whether the cluster is in a state for changes that nobody has asked for. */
export const mayUpdate = ({ status, diagnoses, record, nodes }: Health): boolean =>
  status.state.kind === 'running' &&
  status.condition?.kind !== 'upgrade-paused' &&
  nodes.length === record.nodes.filter(({ joined }) => joined).length &&
  // a new version of an application may be what mends the API service or the webhook that fails
  diagnoses.every(({ severity, problem: { host } }) => severity !== 'critical' || host === undefined) &&
  listOpenRuns(record).every(({ operation }) => operation === 'deploy');

const maxSharedFileBytes = 4 * 1024 * 1024;

/** The order of a block's lines depends on which nodes were reachable when it was written, so only a missing line counts. */
async function isOutdated(resource: Resource, { node, signal }: ResourceContext): Promise<boolean> {
  if (resource.kind !== 'text-block') return true;
  const [content] = await node.request([read(resource.path, maxSharedFileBytes)], signal);
  const present = new Set(content?.toString('utf8').split('\n'));
  return resource.lines.some((line) => !present.has(line));
}

/** Whether an image gets other content under its name, or a manifest is applied again. A chart has a version that decides. */
const replacesBundled = ({ chart, isClusterWide }: Part, { resource, detail }: ResourceDiff): boolean =>
  resource.kind === 'images'
    ? detail.some(({ found }) => found === 'other')
    : resource.kind === 'manifest' ||
      resource.kind === 'rollout' ||
      (resource.kind === 'file' &&
        isClusterWide === true &&
        chart === undefined &&
        detail.some(({ aspect }) => aspect === 'content'));

/** Diffs what a status cannot judge, such as images and charts, in one round trip per host. */
async function decideWithBundle(
  { scope }: Site,
  compared: readonly ComparedPart[],
  contextOf: PlannedRun['contextOf'],
  signal: AbortSignal,
): Promise<ComparedPart[]> {
  // a join writes the blocks that list the nodes
  const isOpen = ({ kind }: Resource): boolean => kind !== 'text-block' || scope.kind !== 'reconcile' || scope.joining.size === 0;
  const hosts = [...new Set(compared.map(({ part }) => part.node.name))];
  const diffs = await concurrently(hosts, Math.max(1, hosts.length), async (host) => {
    const resources = compared.flatMap(({ part, undecided }) => (part.node.name === host ? undecided.filter(isOpen) : []));
    const context = contextOf(host, () => undefined, signal);
    const found = resources.length === 0 ? [] : await observeAll(resources, context);
    const outdated = new Map<Resource, ResourceDiff>();
    for (const [index, resource] of resources.entries())
      if (found[index]?.state === 'unsatisfied' && (await isOutdated(resource, context))) outdated.set(resource, found[index]);
    return [host, outdated] as const;
  });
  const unsatisfied = new Map(diffs);
  return compared.map((one) => {
    const items = one.undecided.flatMap((resource): OutdatedItem[] => {
      const diff = unsatisfied.get(one.part.node.name)?.get(resource);
      if (diff === undefined) return [];
      const item = { what: nameOf(resource), needsRestart: 'path' in resource && needsRestart(resource.path, one.part) };
      return [replacesBundled(one.part, diff) ? { ...item, direction: 'unknown' } : item];
    });
    return { ...one, outdated: [...one.outdated, ...items] };
  });
}

/** Whether a plan writes every outdated file of a part anyway, as a master's join does with the lists of masters. */
function isWrittenBy({ steps }: Plan, { part, outdated }: ComparedPart): boolean {
  const planned = steps.flatMap(({ host, resources }) => (host === part.node.name ? resources : []));
  return outdated.every(({ what }) => planned.some((one) => one.kind === 'file' && one.path === what));
}

export interface PlannedUpdates extends Updates {
  /** Says what stays outdated after a plan, and why. */
  readonly listNotices: (plan: Plan) => Problem[];
  /** What the update of add-ons means for their data. */
  readonly findings: readonly Finding[];
}

/**
 * Compares an existing cluster with the rendering of this spec and this bundle, and chooses what the apply writes.
 * @param missingDefaults the safe defaults that the spec of this apply still lacks
 */
export async function planUpdates(
  { site, health, fleet, contextOf }: { site: Site; health: Health; fleet: Fleet; contextOf: PlannedRun['contextOf'] },
  policy: UpdatePolicy,
  missingDefaults: readonly string[],
  signal: AbortSignal,
): Promise<PlannedUpdates> {
  const rendering = renderParts(site);
  const master = fleet.nodes.get(site.first.name);
  const [objects] = (health.workloads && (await master?.request([objectsRequest(master.layout, rendering.parts)], signal))) ?? [];
  const { parts, formatChange } = await compareCluster(rendering, { ...health, objects }, fleet, signal);
  const writesNothingBundled = policy.updates === 'none' && !requestsApplications(site);
  const decided = writesNothingBundled ? parts : await decideWithBundle(site, parts, contextOf, signal);
  const updates = chooseUpdates(site, await withChartVersions(decided, master, signal), policy);
  const notice = (held: readonly ComparedPart[], reason: HoldReason, others: readonly string[] = []): Problem[] => {
    const names = [...new Set([...held.map(({ part }) => part.name), ...others])];
    return names.length > 0 ? [problem('update.held', { parts: names, reason })] : [];
  };
  const dropped = master ? await findDroppedObjects(updates.due, rendering.parts, master, signal) : [];
  const listNotices = (plan: Plan) => [
    ...notice(
      updates.held.filter((one) => !isWrittenBy(plan, one)),
      policy.updates === 'none' ? 'unhealthy' : 'consent',
      missingDefaults,
    ),
    ...notice(updates.notNewer, 'bundle'),
    ...dropped,
    ...updates.edited
      .flatMap((one) => editConflicts(one, formatChange))
      .map((found) => found.problem)
      .slice(0, 20),
  ];
  // the preflight has reviewed them only if the spec asks for them
  const needsReview = !requestsApplications(site) && updates.due.some(({ readsCluster }) => readsCluster);
  const findings = needsReview ? reviewApplicationData(site, true).map((one) => ({ ...one, check: applicationData.id })) : [];
  return { ...updates, listNotices, findings };
}

/** Stands in the record's `updating` for the safe defaults. */
const defaultsId = 'safe-defaults';

export const hasBegunDefaults = ({ updating = [] }: ClusterRecord): boolean => updating.some(({ id }) => id === defaultsId);

/**
 * The record's `updating` at the start of a run and after its success. A file that was written is not yet one that its program has
 * read, and no later comparison would show that.
 */
export function trackUpdate(
  { updating: earlier = [] }: ClusterRecord,
  { chosen }: Updates,
  { turnsOnDefaults, continues }: Record<'turnsOnDefaults' | 'continues', boolean>,
): Record<'atBegin' | 'atEnd', Pick<ClusterRecord, 'updating'>> {
  const begun = [
    ...earlier,
    ...chosen.map((part) => ({ id: partId(part), restarts: part.restarts })),
    ...(turnsOnDefaults ? [{ id: defaultsId, restarts: true }] : []),
  ];
  const toField = (entries: typeof begun) => ({
    updating: entries.length === 0 ? undefined : [...new Map(entries.map((one) => [one.id, one])).values()],
  });
  return { atBegin: toField(begun), atEnd: toField(continues ? [] : earlier) };
}
