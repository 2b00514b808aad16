import { parseBackupTime } from '../../cluster/backups/backup.ts';
import type { Leaf } from '../../cluster/certificates/leaves.ts';
import type { ClusterRecord } from '../../cluster/record.ts';
import { isLeftBehind } from '../../cluster/left-behind.ts';
import { excludeNodes, type Site } from '../../cluster/site.ts';
import type { Assessment, Examination } from '../../health/deployed.ts';
import { type Diagnosis, type Fix, uncover } from '../../health/diagnosis.ts';
import { stateMarkerFiles } from '../../health/inspection.ts';
import { etcdSettingsPath, etcdUnitOrPod } from '../../health/tracked.ts';
import { manifestPath } from '../../model/host-layout.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import { listUnmovedNodes } from '../move/targets.ts';
import { stepIds } from '../planner/components.ts';
import { images } from '../planner/images.ts';
import { healthCheck } from '../planner/restart.ts';
import { apiOutageWarnings, inUpdateOrder, rollingUpdate } from '../planner/rolling-update.ts';
import type { StepDraft } from '../planner/step.ts';
import { previousDataPath } from '../restore/new-member.ts';
import { planAddOnFix, restartCniPod } from './add-ons.ts';
import type { RepairRequest } from './definition.ts';
import { checkRebuild, disableStackedMember, planMemberRebuild, planMemberRemoval } from './etcd-member.ts';
import {
  findDisruption,
  planNodeFixes,
  startExternalMember,
  type RepairTarget,
  reconnectApiServer,
  type RepairContext,
} from './node.ts';
import { createFileSource, workDirectory } from './sources.ts';
import * as kinds from './steps.ts';
import { clusterHealthy } from '../../plan/steps/health-checks.ts';
import { layout } from '../../model/layout.ts';
import { isControlPlane } from '../../spec/roles.ts';

export interface RepairOptions extends Pick<RepairRequest, 'nodes' | 'discardEdits'> {
  /** When the repair was planned, in the format of a backup's name. */
  readonly requestedAt: string;
  /** Whether the site's bundle has the running version of Kubernetes. */
  readonly hasBundle: boolean;
}

export interface RepairPlan {
  /** The problems that block the repair; empty if it may start. */
  readonly refused: readonly Problem[];
  /** Why only `barque repair` may run these steps, and not an apply. */
  readonly needsConsent: readonly Problem[];
  /** What the repair skips, and where it saves old data. */
  readonly warnings: readonly Problem[];
  /** Empty if there is nothing to repair. */
  readonly steps: readonly StepDraft[];
  /** The certificates that its steps install. */
  readonly leaves: readonly Leaf[];
  /** A master with a healthy etcd member, which has the member list for those that are rebuilt. */
  readonly etcdMaster: string | undefined;
  /** The hosts that the repair leaves out. The final health check does not wait for their findings to clear. */
  readonly excludedHosts: readonly string[];
}

/** A node with the fixes to apply to it. */
interface NodeRepair {
  readonly target: RepairTarget;
  readonly fixes: readonly Fix[];
}

const isEtcdDown = ({ components }: RepairTarget): boolean => components.get('etcd') === 'no';

/** The kind of etcd member damage that a fix repairs; undefined for other fixes. */
const etcdDamageOf = (fix: Fix) => (fix.kind === 'etcd-member' ? fix.how : undefined);

/** Whether a fix rebuilds an etcd member. A learner only needs its promotion. */
const rebuildsEtcdMember = (fix: Fix): boolean => fix.kind === 'etcd-member' && etcdDamageOf(fix) !== 'learner';

const describeFix = (fix: Fix): string =>
  fix.kind === 'file' ? fix.file.path : 'path' in fix ? fix.path : 'object' in fix ? fix.object : fix.kind;

/**
 * Plans a repair from the findings of the health check. Pure. First, missing files are restored and stopped services started on
 * every node, which disrupts nothing and needs no API. Then damaged etcd members are rebuilt, one at a time. Fixes that restart a healthy
 * control plane component come last, as a rolling update.
 */
export function planRepair(fullSite: Site, health: Examination & Assessment, options: RepairOptions): RepairPlan {
  const { requestedAt, nodes: selectedNodes = [], discardEdits = false } = options;
  const hasUniformVersion = health.status.condition?.kind !== 'upgrade-paused';
  const hasBundle = options.hasBundle && hasUniformVersion;
  const isSelected = (host: string): boolean =>
    !health.inRemoval.includes(host) &&
    (selectedNodes.length === 0 ? !health.inMaintenance.includes(host) : selectedNodes.includes(host));
  const shouldFix = ({ fix, revertsManualEdit: isEdit, problem: { host } }: Diagnosis): boolean =>
    fix !== undefined && (discardEdits || !isEdit) && (host === undefined || isSelected(host));
  const byHost = new Map<string | undefined, Diagnosis[]>();
  for (const one of uncover(health.diagnoses)) byHost.set(one.problem.host, [...(byHost.get(one.problem.host) ?? []), one]);
  const fixesOn = (host: string | undefined): Fix[] =>
    (byHost.get(host) ?? []).flatMap((one) => (shouldFix(one) && one.fix) || []);
  const blockersOn = (host: string): string[] =>
    (byHost.get(host) ?? []).filter((one) => one.blocksRestart && !shouldFix(one)).map((one) => one.problem.code);

  const healthByNode = new Map(health.nodes.map((one) => [one.node.name, one]));
  const targets = fullSite.nodes.flatMap((node): RepairTarget[] => {
    const [one, components] = [healthByNode.get(node.name), health.components.get(node.name)];
    return one && components && blockersOn(node.name).length === 0 ? [{ ...one, node, components }] : [];
  });
  const included = new Set(targets.map(({ node }) => node));
  const site = excludeNodes(fullSite, (node) => !included.has(node));
  const context: RepairContext = { site, requestedAt, restoreFile: createFileSource(site, hasBundle, hasUniformVersion) };
  const skippedHosts = site.unreachable.map(({ name }) => name);
  const warnings = skippedHosts
    .filter((host) => fixesOn(host).length > 0)
    .map((host) => problem('repair.skips-host', { reasons: blockersOn(host) }, { host }));
  const warnNeedsBundle = (what: readonly string[], host?: string): void => {
    const params = { what: [...new Set(what)], version: site.spec.kubernetes.version };
    if (what.length > 0)
      warnings.push(problem('repair.needs-bundle', hasUniformVersion ? params : { ...params, during: 'upgrade' }, { host }));
  };
  const hasAllMasters = !site.unreachable.some(isControlPlane);

  const repairs = targets.flatMap((target): NodeRepair[] => {
    const { name: host } = target.node;
    const all = fixesOn(host);
    const hasNoSource = (fix: Fix): boolean =>
      fix.kind === 'images'
        ? !hasBundle
        : fix.kind === 'file' && fix.file.kind !== 'cni' && context.restoreFile(target, fix.file) === undefined;
    const risksQuorum = (fix: Fix): boolean =>
      !hasAllMasters && (findDisruption(target, fix) !== undefined || rebuildsEtcdMember(fix));
    warnNeedsBundle(all.filter(hasNoSource).map(describeFix), host);
    if (all.some(risksQuorum))
      warnings.push(problem('repair.risks-quorum', { what: all.filter(risksQuorum).map(describeFix) }, { host }));
    const obstacles = all.some(rebuildsEtcdMember) ? checkRebuild(target) : [];
    warnings.push(...obstacles);
    const fixes = all.filter(
      (fix) => !hasNoSource(fix) && !risksQuorum(fix) && !(obstacles.length > 0 && rebuildsEtcdMember(fix)),
    );
    return fixes.length > 0 ? [{ target, fixes }] : [];
  });
  const imageSteps = hasBundle && repairs.some(({ fixes }) => fixes.some(({ kind }) => kind === 'images')) ? images(site) : [];
  const isDamaged = (host: string): boolean =>
    (byHost.get(host) ?? []).some(
      ({ problem: { code, params } }) => code === 'health.etcd-member-damaged' && params['how'] !== 'learner',
    );
  const restoreSteps = [true, false].flatMap((isFirst) =>
    repairs
      .filter(({ target }) => isControlPlane(target.node) === isFirst)
      .flatMap((one) => restoreStep(context, one, isDamaged(one.target.node.name), imageSteps)),
  );

  const etcdStartSteps = repairs.flatMap(({ target, fixes }): StepDraft[] => {
    const resources = isDamaged(target.node.name) ? [] : startExternalMember(context, target, fixes);
    return resources.length === 0 ? [] : [{ phase: 'etcd', kind: kinds.startMember, node: target.node, resources }];
  });

  const affectsEtcd = (fix: Fix): boolean =>
    (fix.kind === 'file' ? fix.file.consumer : fix.kind === 'start' && fix.unit) === etcdUnitOrPod(site.spec, layout);
  const recoversEtcd = repairs.some(({ target, fixes }) => isEtcdDown(target) && fixes.some(affectsEtcd));
  const reconnectSteps = targets
    .filter(({ node: { name }, components }) => recoversEtcd && components.get('kube-apiserver') === 'no' && !isDamaged(name))
    .filter(({ node }) => isSelected(node.name))
    .map(({ node }): StepDraft => ({
      phase: 'etcd',
      kind: kinds.reconnectMember,
      node,
      resources: reconnectApiServer(context, node),
    }));

  const damagedMembers = repairs.flatMap(({ target, fixes }) =>
    fixes.flatMap((fix) => etcdDamageOf(fix) ?? []).map((damage) => ({ target, damage })),
  );
  const healthyMember = targets.find(
    ({ node, components }) => components.get('etcd') === 'yes' && !damagedMembers.some(({ target }) => target.node === node),
  );
  const rebuilds = damagedMembers.flatMap(({ target, damage }) => {
    const { node } = target;
    const steps = healthyMember && planMemberRebuild(context, target, damage, healthyMember.node);
    if (steps === undefined) warnNeedsBundle([etcdSettingsPath(site.spec, layout)], node.name);
    else if (damage !== 'learner')
      warnings.push(problem('repair.keeps-etcd-data', { path: previousDataPath(node, requestedAt) }, { host: node.name }));
    return steps ? [{ target, steps, isLearner: damage === 'learner' }] : [];
  });
  const replaced = rebuilds.filter(({ isLearner }) => !isLearner);
  const down = replaced.filter(({ target }) => isEtcdDown(target));
  // etcd takes one learner at a time
  const rebuildSteps = [
    ...rebuilds.filter(({ isLearner }) => isLearner).flatMap(({ steps }) => steps),
    ...down.slice(1).flatMap(({ target }) => (healthyMember ? planMemberRemoval(context, target, healthyMember.node) : [])),
    ...[...down, ...replaced.filter((one) => !down.includes(one))].flatMap(({ steps }) => steps),
  ];

  const disruptiveRepairs = new Map(
    repairs.filter(({ target, fixes }) => fixes.some((fix) => findDisruption(target, fix))).map((one) => [one.target.node, one]),
  );
  const update = { phase: 'control-plane', kind: kinds.restartRepaired, returnStep: kinds.returnRepaired, needs: [] } as const;
  const rollingSteps = rollingUpdate(
    site,
    inUpdateOrder(site.spec, health.observed, [...disruptiveRepairs.keys()]),
    update,
    (node) => {
      const { target, fixes = [] } = disruptiveRepairs.get(node) ?? {};
      const fixesDisrupting = (disruption: 'etcd' | 'api') =>
        target
          ? planNodeFixes(
              context,
              target,
              fixes.filter((fix) => findDisruption(target, fix) === disruption),
              disruption,
            )
          : [];
      return { releasesVip: true, etcdChanges: fixesDisrupting('etcd'), changes: fixesDisrupting('api') };
    },
  );
  if (disruptiveRepairs.size > 0) warnings.push(...apiOutageWarnings(site));

  const apiResources = [
    ...[...fixesOn(undefined), ...repairs.flatMap(({ fixes }) => fixes)].flatMap((fix) => {
      const resources = planAddOnFix(site, fix, hasBundle);
      if (resources === undefined) warnNeedsBundle([describeFix(fix)]);
      return resources ?? [];
    }),
    ...repairs.flatMap(({ target, fixes }) =>
      fixes.some((fix) => fix.kind === 'file' && fix.file.kind === 'cni')
        ? restartCniPod(site, health.workloads, target.node)
        : [],
    ),
  ];
  const addOns: StepDraft[] =
    apiResources.length === 0 ? [] : [{ phase: 'add-ons', kind: kinds.repairAddOns, node: site.first, resources: apiResources }];

  const work = [...restoreSteps, ...etcdStartSteps, ...reconnectSteps, ...rebuildSteps, ...rollingSteps, ...addOns];
  const cleanupSteps = [
    ...new Set(
      work
        .filter(({ resources }) => resources.some((one) => 'path' in one && one.path.startsWith(workDirectory)))
        .map(({ node }) => node),
    ),
  ].map((node): StepDraft => ({
    phase: 'hand-over',
    kind: kinds.clearRepair,
    node,
    resources: [{ kind: 'absent', path: workDirectory }],
  }));
  // members start together, because each may wait for its peers
  const stages = [
    ...restoreSteps.map((step) => [step]),
    etcdStartSteps,
    reconnectSteps,
    ...[...rebuildSteps, ...rollingSteps, ...addOns].map((step) => [step]),
    cleanupSteps,
  ].filter(({ length }) => length > 0);
  const isMoving = isStoppedByMove(health.record);
  const markers = [stateMarkerFiles.restore, ...(isMoving ? [stateMarkerFiles.move] : [])];
  return {
    // a restore or a move has stopped these pods and not finished; during a move, a controller manager would evict pods
    refused: health.nodes
      .filter(({ node, inspection }) => markers.some((path) => inspection.files.has(path)) && !isLeftBehind(health.record, node))
      .map(({ node }) => problem(isMoving ? 'health.move-unfinished' : 'repair.restore-unfinished', {}, { host: node.name })),
    needsConsent: repairs.flatMap(({ target: { node, inspection }, fixes }) =>
      ['etcd', 'kube-apiserver']
        .map((pod) => manifestPath(node.layout, pod))
        .filter((path) => !inspection.files.has(path) && fixes.some((fix) => fix.kind === 'file' && fix.file.path === path))
        .map((path) => problem('repair.manifest-missing', { path }, { host: node.name })),
    ),
    warnings,
    steps: stages.flatMap((stage, index) => stage.map((step) => ({ ...step, needs: stepIds(stages[index - 1] ?? []) }))),
    leaves: [...new Set(repairs.flatMap(({ fixes }) => fixes.flatMap((fix) => (fix.kind === 'file' && fix.file.leaf) || [])))],
    etcdMaster: healthyMember?.node.name,
    excludedHosts: [...skippedHosts, ...site.nodes.map(({ name }) => name).filter((name) => !isSelected(name))],
  };
}

/**
 * Plans a node's non-disruptive fixes.
 * @param isDamaged whether the node's etcd member is damaged, and so must not start with its current data
 */
function restoreStep(
  context: RepairContext,
  { target, fixes }: NodeRepair,
  isDamaged: boolean,
  imageSteps: readonly StepDraft[],
): StepDraft[] {
  const { node, spec } = target;
  const isMemberConfig = (fix: Fix): boolean => fix.kind === 'file' && fix.file.path === etcdSettingsPath(spec, layout);
  const safeFixes = fixes.filter(
    (fix) =>
      findDisruption(target, fix) === undefined &&
      !(isDamaged && isMemberConfig(fix)) &&
      !(fix.kind === 'file' && fix.file.kind === 'cni'),
  );
  const isStopped = isDamaged && isEtcdDown(target);
  const fixResources = planNodeFixes(context, target, safeFixes, 'node');
  const resources = [
    ...(isStopped && fixResources.length > 0 ? disableStackedMember(target) : []),
    ...fixResources,
    ...(safeFixes.some(({ kind }) => kind === 'images')
      ? imageSteps.flatMap((step) => (step.node === node ? step.resources : []))
      : []),
  ];
  return resources.length === 0 ? [] : [{ phase: 'prepare', kind: kinds.repairNode, node, resources }];
}

/**
 * The final health check of a run that may report the cluster as healthy.
 * @param seconds how long to wait for transient findings to clear
 */
export const healthGate = (
  { first: firstMaster }: Pick<Site, 'first'>,
  after: readonly StepDraft[],
  skippedHosts: readonly string[],
  seconds: number,
): StepDraft => ({
  phase: 'verify',
  kind: clusterHealthy,
  node: firstMaster,
  needs: stepIds(after),
  risk: 'read-only',
  resources: [healthCheck({ name: 'cluster-healthy', excused: skippedHosts }, seconds)],
});

/** Whether a move is unfinished, and no restore was started after it. A move records its request time as `renewedAt`. */
function isStoppedByMove(record: ClusterRecord): boolean {
  const { restore, renewedAt = 0 } = record;
  return listUnmovedNodes(record).some(isControlPlane) && (!restore || parseBackupTime(restore.requestedAt) < renewedAt);
}
