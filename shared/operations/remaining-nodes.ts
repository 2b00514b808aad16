import type { BundleManifest } from '../model/bundle.ts';
import type { StepId } from '../plan/plan.ts';
import { chronyd } from '../components/preparation/time/definition.ts';
import { time } from '../components/preparations.ts';
import { requiredBundleParts } from '../needs/required-parts.ts';
import { endpoint } from './planner/components.ts';
import { finalCleanupSteps } from './planner/handover.ts';
import { packages } from './planner/packages.ts';
import { componentContext } from './planner/component-context.ts';
import { prepare } from './planner/prepare.ts';
import type { StepDraft } from './planner/step.ts';
import { nodeSshSteps } from './planner/trust.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import type { Site } from '../cluster/site.ts';
import type { NamedNode } from '../spec/resolve.ts';
import * as core from '../plan/steps/core.ts';
import * as lifecycle from '../plan/steps/node-lifecycle.ts';
import { type MembershipResources, stepId } from '../plan/step-draft.ts';
import type { ObservedCluster } from './operation.ts';
import { arch as architecture } from '../model/scalars.ts';
import { updateEndpointHosts } from './planner/endpoint-hosts.ts';
import { removalPhase } from '../plan/phases.ts';
import { etcdBalancers } from './planner/etcd-balancer.ts';
import { renewalTimers } from './planner/auto-renewal.ts';

/**
 * Builds the planner's input (`Site`: spec, host facts and bundle) from the existing cluster, without the nodes being removed.
 * Undefined if no reachable master remains.
 */
export function remainingSite(cluster: ObservedCluster, remains: (node: NamedNode) => boolean): Site | undefined {
  const [nodes, masters, unreachable] = [
    cluster.nodes.filter(remains),
    cluster.masters.filter(remains),
    cluster.unreachable.filter(remains),
  ];
  const firstMaster = remains(cluster.first) ? cluster.first : masters[0];
  const scope = { kind: 'create', initStarted: true, healthyMasters: new Set<string>() } as const;
  return (
    firstMaster && {
      ...cluster,
      nodes,
      masters,
      unreachable,
      first: firstMaster,
      bootstrapMaster: firstMaster,
      scope,
      bundle: placeholderManifest(cluster.spec),
      workers: cluster.workers.filter(remains),
      spec: {
        ...cluster.spec,
        nodes: cluster.spec.nodes.filter(({ name }) => [...nodes, ...unreachable].some((node) => node.name === name)),
      },
    }
  );
}

/**
 * Builds a placeholder manifest with the names of all parts that a spec needs. The planner refers to them, but nothing is sent.
 */
function placeholderManifest(spec: ClusterSpec): BundleManifest {
  const { kubernetes, images, binaries } = requiredBundleParts(spec);
  const emptyBlob = { digest: `sha256:${'0'.repeat(64)}`, size: 0 };
  return {
    schema: 'barque-bundle/v1',
    kubernetes,
    parts: architecture.options.flatMap((arch) => [
      ...images.map((name) => ({ kind: 'image' as const, name: `${name}:none`, arch, ...emptyBlob, blobs: [] })),
      ...binaries.map((name) => ({
        kind: 'binary' as const,
        name,
        version: '',
        arch,
        ...emptyBlob,
        compression: 'none' as const,
        installed: emptyBlob,
      })),
    ]),
  };
}

/** The steps whose configuration files list other nodes. */
const stepsListingNodes = (site: Site, removesMasters: boolean): (StepDraft & { readonly membership: MembershipResources })[] =>
  [
    ...prepare(site),
    ...packages(site),
    ...etcdBalancers(site),
    ...endpoint(site),
    ...renewalTimers(site),
    ...finalCleanupSteps(site),
  ].flatMap((draft) => {
    const { membership } = draft;
    return membership && (membership.dependsOn === 'nodes' || (membership.dependsOn === 'masters' && removesMasters))
      ? [{ ...draft, membership }]
      : [];
  });

/** Updates the node lists in the configuration of the remaining nodes and of the endpoint hosts. */
export function updateRemainingNodes(site: Site, removesMasters: boolean, needs: readonly StepId[]): StepDraft[] {
  const { nodes, unreachable, nodeSshPublicKeys: nodeSshKeys, spec, first: firstMaster } = site;
  // the SSH keys between nodes are not updated while some nodes are unreachable, because their keys would be dropped
  const trustSteps = nodeSshKeys === undefined || unreachable.length > 0 ? [] : nodeSshSteps(site);
  const steps = nodes.map((node): StepDraft => ({
    phase: removalPhase,
    kind: lifecycle.updateNodeLists,
    node,
    needs,
    resources: [
      ...stepsListingNodes(site, removesMasters)
        .filter((draft) => draft.node === node && draft.membership.needsBundle !== true)
        .flatMap(({ membership }) => membership.resources),
      ...trustSteps.filter((draft) => draft.node === node).flatMap(({ resources }) => resources),
      ...(removesMasters && spec.time.source === 'first-master' && firstMaster.facts.present.includes(chronyd)
        ? time.resources(spec.time, componentContext(site), node)
        : []),
    ],
  }));
  return [...steps, ...(removesMasters ? updateEndpointHosts(site, needs) : [])];
}

/** The steps that a removal defers to the next apply, because they replace a pod and so need the bundle's image. */
export const listStepsNeedingBundle = (site: Site, removesMasters: boolean): StepDraft[] =>
  stepsListingNodes(site, removesMasters).filter(({ membership }) => membership.needsBundle);

/** The ids of the steps that unreachable nodes have missed. The next apply runs them. */
export function listStepsMissedByUnreachableNodes(site: Site, removesMasters: boolean): StepId[] {
  const { unreachable, nodes, nodeSshPublicKeys: nodeSshKeys } = site;
  if (unreachable.length === 0) return [];
  const drafts = stepsListingNodes(site, removesMasters);
  const missed = unreachable.flatMap((node) => {
    const kinds = drafts
      .filter((draft) => draft.node.master === node.master && (draft.kind !== core.etcdBalancer || !node.etcd))
      .map(({ kind }) => kind);
    return [core.prepare, ...kinds].map((kind) => stepId(kind, node));
  });
  const trustStepIds = nodeSshKeys === undefined ? [] : [...nodes, ...unreachable].map((node) => stepId(core.trust, node));
  return [...new Set([...missed, ...trustStepIds])];
}
