import { controlPlanePods } from '../../cluster/control-plane-versions.ts';
import { checkEtcdStorage } from '../../cluster/etcd-storage.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { findEtcdSettings } from '../../health/control-plane.ts';
import { stateMarkerFiles } from '../../health/inspection.ts';
import { etcdSettingsPath } from '../../health/tracked.ts';
import { layout } from '../../model/layout.ts';
import type { EtcdMemberResource } from '../../plan/resources/etcd-member.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { EtcdDamage } from '../../health/problems/cluster.ts';
import type { Problem } from '../../problems/problem.ts';
import { memberName } from '../../templates/etcd.ts';
import { memberEntry, startExternalLearner, withJoinSettings } from '../planner/etcd-rejoin.ts';
import { etcdClientPki } from '../planner/etcd.ts';
import { healthCheck, staticPods } from '../planner/restart.ts';
import type { StepDraft } from '../planner/step.ts';
import { previousDataPath } from '../restore/new-member.ts';
import { restartApiServer, type RepairTarget, reconnectApiServer, type RepairContext, restartUnitOnce } from './node.ts';
import * as kinds from './steps.ts';

/** Moves a stacked member's manifest aside: started without its data, the member would bootstrap a new cluster. */
export const disableStackedMember = ({ spec }: RepairTarget): Resource[] =>
  spec.etcd.topology === 'stacked'
    ? [{ kind: 'moved-path', from: etcdSettingsPath(spec, layout), to: stateMarkerFiles.repair }]
    : [];

/** Why a member's data cannot be replaced. */
export const checkRebuild = (target: RepairTarget): Problem[] =>
  checkEtcdStorage(target.spec, target.node, {
    path: etcdSettingsPath(target.spec, layout),
    text: findEtcdSettings(target) ?? '',
  });

/** Builds the member's configuration for rejoining; undefined if the file is missing and restoring it needs a bundle. */
function buildJoinSettings({ site, restoreFile }: RepairContext, target: RepairTarget): readonly Resource[] | undefined {
  const path = etcdSettingsPath(site.spec, layout);
  const current = findEtcdSettings(target);
  const mode = target.inspection.files.get(path)?.mode ?? 0o600;
  const resources =
    current === undefined
      ? restoreFile(target, { path, kind: 'config', required: true })
      : [{ kind: 'file', path, mode, content: current } as const];
  return resources?.map((one) =>
    one.kind === 'file' && one.path === path && typeof one.content === 'string'
      ? { ...one, content: withJoinSettings(one.content, memberName(target.node)) }
      : one,
  );
}

/** Takes a damaged member out of the member list until its turn: etcd accepts no learner while a member is down. */
export const planMemberRemoval = ({ site }: RepairContext, { node }: RepairTarget, healthyMaster: SiteNode): StepDraft => ({
  phase: 'etcd',
  kind: kinds.removeMember,
  node: healthyMaster,
  target: node,
  resources: [memberEntry(site, healthyMaster, memberName(node), 'absent')],
});

/**
 * Rebuilds one member from the others: it is stopped, its data is moved to a backup directory, and it rejoins as a learner with a
 * new id. Each membership change is based on etcd's current state, and waits rather than risk the quorum. Undefined if the
 * member's configuration is unavailable.
 */
export function planMemberRebuild(
  context: RepairContext,
  target: RepairTarget,
  damage: EtcdDamage,
  healthyMaster: SiteNode,
): StepDraft[] | undefined {
  const { site, requestedAt } = context;
  const { node, spec, components } = target;
  const [pki, member] = [etcdClientPki(spec, layout), memberName(node)];
  const setMembership = (wanted: EtcdMemberResource['wanted']) => memberEntry(site, healthyMaster, member, wanted);
  const [onTarget, onHealthyMaster] = [
    { phase: 'etcd', node },
    { phase: 'etcd', node: healthyMaster, target: node },
  ] as const;
  const removeBootstrapMarker: Resource = { kind: 'absent', path: layout.etcdBootstrapMarker };
  const promotion: StepDraft = { ...onHealthyMaster, kind: kinds.promoteMember, resources: [setMembership('voter')] };
  const path = etcdSettingsPath(spec, layout);
  // the control plane's caches hold objects of the diverged cluster
  const controlPlaneRestart =
    damage === 'diverged' && node.master
      ? [
          staticPods(
            node,
            controlPlanePods.map((component) => ({ component, watch: [path] })),
          ),
        ]
      : [];
  const reconnection: StepDraft = {
    ...onTarget,
    kind: kinds.reconnectMember,
    resources: [
      removeBootstrapMarker,
      { kind: 'absent', path: stateMarkerFiles.repair },
      ...reconnectApiServer(context, node),
      ...controlPlaneRestart,
    ],
  };
  if (damage === 'learner') return [promotion, reconnection];
  const settings = buildJoinSettings(context, target);
  if (settings === undefined) return undefined;
  const isExternal = spec.etcd.topology === 'external';
  const stopResources: Resource[] = isExternal
    ? [{ kind: 'stopped', unit: layout.etcdUnit }]
    : // an interrupted rebuild may have left a moved manifest behind
      [
        ...disableStackedMember(target),
        { kind: 'absent', path },
        // waits until the static pod has stopped
        healthCheck({ name: 'static-pods-stopped', node: node.hostname, components: ['etcd'] }, 180),
      ];
  const startResources: Resource[] = isExternal
    ? startExternalLearner(site, node)
    : [
        ...restartUnitOnce(context, layout.kubeletUnit, 'learner'),
        ...restartApiServer(context, node, 'learner-api'),
        staticPods(node, [{ component: 'etcd', watch: [path] }]),
      ];
  return [
    {
      ...onTarget,
      kind: kinds.retireMember,
      resources: [
        // waits until the healthy master reports that etcd can accept a new member
        healthCheck({ name: 'etcd-accepts-member', queriedMaster: healthyMaster.name, member, pki }, 120),
        // a healthy member first transfers the leadership, if it has it
        ...(components.get('etcd') === 'yes' ? [healthCheck({ name: 'etcd-follower', pki }, 60)] : []),
        ...stopResources,
        { kind: 'moved-path', from: `${node.storage.etcd}/member`, to: previousDataPath(node, requestedAt) },
      ],
    },
    // removes the old member, and adds it again as a learner
    { ...onHealthyMaster, kind: kinds.replaceMember, resources: [setMembership('unstarted')] },
    {
      ...onTarget,
      kind: kinds.startMember,
      resources: [{ kind: 'directory', path: node.storage.etcd, mode: 0o700 }, ...settings, ...startResources],
    },
    promotion,
    reconnection,
  ];
}
