import { endpointChoices, registryChoices } from '../../components/chosen.ts';
import { etcdHealth, nodesReady, systemPodsReady } from '../../plan/steps/health-checks.ts';
import { storeSettings } from '../../plan/steps/settings.ts';
import type { StepKind } from '../../plan/step-kind.ts';
import * as core from '../../plan/steps/core.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { Scope } from '../../cluster/changes.ts';
import type { StepId } from '../../plan/plan.ts';
import type { NamedNode } from '../../spec/resolve.ts';
import type { Site } from '../../cluster/site.ts';
import { stepId } from '../../plan/step-draft.ts';
import { endpoint } from './components.ts';
import { prepare } from './prepare.ts';
import { packages } from './packages.ts';
import type { DuePart } from './parts/due.ts';
import { isStaged, reconfigure, rolloutCheckSteps } from './reconfigure/reconfigure.ts';
import type { StepDraft } from './step.ts';
import { isControlPlane } from '../../spec/roles.ts';
import { etcdBalancers } from './etcd-balancer.ts';

/**
 * Removes the steps that are out of the plan's scope. On an existing cluster these remain: the steps of joining nodes, what follows
 * from them, and the parts that are due. Removed steps count as done.
 */
export function inScope(site: Site, drafts: readonly StepDraft[], due: readonly DuePart[]): StepDraft[] {
  const { scope } = site;
  // `create` plans a new cluster; `reconcile` updates an existing one
  const selected =
    scope.kind === 'create'
      ? drafts.filter((draft) => !changesHealthyEtcdMember(scope, draft))
      : stepsForExistingCluster(site, scope, drafts, due);
  return withoutRemovedNeeds(selected, drafts);
}

/** Replaces each dependency on a removed step with that step's own dependencies on the same node, so that a node keeps its order. */
function withoutRemovedNeeds(selected: readonly StepDraft[], all: readonly StepDraft[]): StepDraft[] {
  const kept = new Set(selected.map(idOf));
  const drafts = new Map(all.map((draft) => [idOf(draft), draft]));
  return selected.map((draft) => {
    const isOnSameNode = (id: StepId): boolean => drafts.get(id)?.node.name === draft.node.name;
    const needs = new Set(draft.needs);
    // the loop also visits the ids that it adds
    for (const id of needs)
      if (!kept.has(id) && isOnSameNode(id))
        for (const need of drafts.get(id)?.needs?.filter(isOnSameNode) ?? []) needs.add(need);
    return { ...draft, needs: [...needs].filter((id) => kept.has(id)) };
  });
}

/** The name of the node that a step acts on. */
const targetName = ({ node, target = node }: StepDraft): string => target.name;
const idOf = ({ kind, node, target = node }: StepDraft): StepId => stepId(kind, target);

/** Whether a step would change a healthy etcd member. A resumed deployment omits such steps. */
const changesHealthyEtcdMember = ({ healthyMasters }: Extract<Scope, { kind: 'create' }>, { kind, node }: StepDraft): boolean =>
  (kind === core.etcd || kind === core.etcdProgram) && healthyMasters.has(node.name);

const registrySteps = registryChoices.flatMap(({ steps }) => steps);

/** The steps that a joining master has completed if its etcd member is running. A member must not be started twice. */
const etcdStartSteps: readonly StepKind[] = [core.etcdProgram, core.etcdAddLearner, core.etcd];

function stepsForExistingCluster(
  site: Site,
  scope: Extract<Scope, { kind: 'reconcile' }>,
  drafts: readonly StepDraft[],
  due: readonly DuePart[],
): StepDraft[] {
  const { unreachable, nodes } = site;
  const { joining, startedMembers, settings, skippedSteps: skipped } = scope;
  const hasChanged = {
    nodes: joining.size > 0,
    masters: nodes.some((node) => isControlPlane(node) && joining.has(node.name)),
    always: true,
  };
  const kinds = new Set<StepKind>();
  const dueResources = resourcesByStep(due);
  // the final cleanup step (`handover`) removes what is no longer in the spec and the uploaded files, and stores the new spec
  if (settings.size > 0 || due.some(({ resources }) => resources.some(({ kind }) => kind === 'images' || kind === 'binary')))
    kinds.add(core.handover);
  // the SSH key exchange (`trust`) needs all nodes: an offline node would lose its lines in authorized_keys
  if (joining.size > 0 && unreachable.length === 0) kinds.add(core.trust);
  const selected = drafts.flatMap((draft): StepDraft[] => {
    const { kind, phase, membership } = draft;
    const name = targetName(draft);
    if (phase === 'verify') return [];
    if (joining.has(name)) return startedMembers.has(name) && etcdStartSteps.includes(kind) ? [] : [draft];
    if (kinds.has(kind)) return [draft];
    // on the other nodes, this step makes the directories of the applications' volumes
    if (kind === core.applications && draft.node !== site.first && due.some(({ step }) => step === kind)) return [draft];
    const wasSkipped = skipped.has(idOf(draft));
    // `membership` is the part of a step that depends on which other nodes are in the cluster
    const forMembers = membership && (wasSkipped || hasChanged[membership.dependsOn]) ? membership.resources : undefined;
    if (wasSkipped && !forMembers) return [draft];
    const resources = dueResources.get(idOf(draft));
    return resources || forMembers?.length ? [{ ...draft, resources: union(resources ?? [], forMembers ?? []) }] : [];
  });
  const healthChecks = drafts.filter(
    ({ phase, kind }) => phase === 'verify' && (kind !== etcdHealth || !unreachable.some(({ etcd }) => etcd)),
  );
  const steps = serializeRestarts(awaitExistingNodes(selected, joining), joining);
  // add-ons and the handover wait for the nodes-ready check, so the reconfiguration cannot wait for them
  const before = steps.filter(({ phase }) => phase !== 'add-ons' && phase !== 'hand-over').map(idOf);
  const changes = reconfigure(site, scope, due, before);
  if (steps.length + changes.length === 0) return parallelizeChecks(site, healthChecks);
  const rolloutChecks = rolloutCheckSteps(site, changes);
  // The checks must see every change. After them, applications have their images, ports and runtimes on all nodes, and the
  // handover may delete the blob stores and a registry that no node uses any more.
  const after = [...before, ...[...changes, ...rolloutChecks].map(idOf)];
  return [
    ...joinAfterStoredSettings(steps, changes),
    ...changes,
    ...rolloutChecks,
    ...healthChecks.map((draft) => ({
      ...draft,
      needs: [...(draft.needs ?? []), ...(draft.kind === nodesReady ? after : [stepId(nodesReady, site.first)])],
    })),
  ];
}

/** What each deployment step writes of the due parts. */
function resourcesByStep(due: readonly DuePart[]): Map<StepId, Resource[]> {
  const byStep = new Map<StepId, Resource[]>();
  for (const part of due) {
    const id = part.step && !isStaged(part) ? stepId(part.step, part.node) : undefined;
    if (id !== undefined) byStep.set(id, [...(byStep.get(id) ?? []), ...part.resources]);
  }
  return byStep;
}

function union(first: readonly Resource[], second: readonly Resource[]): readonly Resource[] {
  if (first.length === 0) return second;
  const known = new Set(first.map((one) => JSON.stringify(one)));
  return [...first, ...second.filter((one) => !known.has(JSON.stringify(one)))];
}

/** If nothing changes, no system pod is pending, so the pod check need not wait for the node check. */
function parallelizeChecks({ first: firstMaster }: Site, healthChecks: readonly StepDraft[]): StepDraft[] {
  const [nodes, pods] = [stepId(nodesReady, firstMaster), stepId(systemPodsReady, firstMaster)];
  return healthChecks.map((draft) => {
    if (draft.kind === systemPodsReady) return { ...draft, needs: [] };
    return draft.needs?.includes(pods) === true ? { ...draft, needs: [nodes, ...draft.needs] } : draft;
  });
}

/** Makes joins wait until the new settings are stored, because kubeadm configures a joining node from them. */
function joinAfterStoredSettings(steps: readonly StepDraft[], changes: readonly StepDraft[]): StepDraft[] {
  const stored = changes.filter(({ kind }) => kind === storeSettings).map(idOf);
  return steps.map((draft) => (draft.kind === core.join ? { ...draft, needs: [...(draft.needs ?? []), ...stored] } : draft));
}

/**
 * The steps that are deferred until all nodes are reachable. Offline masters still have the old spec. When nodes join, offline
 * nodes miss the new host names, and the SSH key exchange needs all nodes.
 */
export function deferredForUnreachable(site: Site): StepId[] {
  const { unreachable, nodes, scope, nodeSshPublicKeys: nodeSshKeys } = site;
  if (scope.kind !== 'reconcile' || scope.joining.size + scope.settings.size === 0 || unreachable.length === 0) return [];
  const handovers = unreachable.filter(({ master }) => master).map((node) => stepId(core.handover, node));
  if (scope.joining.size === 0) return handovers;
  const newMasters = nodes.some((node) => isControlPlane(node) && scope.joining.has(node.name));
  const masterListSteps = newMasters
    ? [...prepare(site), ...packages(site), ...endpoint(site), ...etcdBalancers(site)].filter(
        ({ membership }) => membership?.dependsOn === 'masters',
      )
    : [];
  const kindsFor = ({ master }: NamedNode) => [
    ...new Set([
      core.prepare,
      core.firewall,
      ...masterListSteps.filter(({ node }) => node.master === master).map(({ kind }) => kind),
    ]),
  ];
  return [
    ...handovers,
    ...unreachable.flatMap((node) => kindsFor(node).map((kind) => stepId(kind, node))),
    ...(nodeSshKeys === undefined ? [] : [...nodes, ...unreachable].map((node) => stepId(core.trust, node))),
  ];
}

/** Makes a joining node's step wait for the same step on the existing nodes, if it sets `membership.existingNodesFirst`. */
function awaitExistingNodes(drafts: readonly StepDraft[], joining: ReadonlySet<string>): StepDraft[] {
  const existing = drafts.filter((draft) => !joining.has(targetName(draft)));
  return drafts.map((draft) => {
    if (draft.membership?.existingNodesFirst !== true || !joining.has(targetName(draft))) return draft;
    const others = existing.filter(({ kind }) => kind === draft.kind).map(idOf);
    return { ...draft, needs: [...(draft.needs ?? []), ...others] };
  });
}

/** Only endpoints on masters need serial restarts: a worker's load balancer serves only that worker. */
const masterEndpoints = endpointChoices.filter(({ runsOn }) => runsOn === undefined);
const restartingSteps = new Set<StepKind>([core.runtime, ...registrySteps, ...masterEndpoints.flatMap(({ steps }) => steps)]);

/** Serialises the steps that restart a service on existing nodes. */
function serializeRestarts(drafts: readonly StepDraft[], joining: ReadonlySet<string>): StepDraft[] {
  const last = new Map<StepKind, StepDraft>();
  return drafts.map((draft) => {
    if (joining.has(targetName(draft)) || !restartingSteps.has(draft.kind)) return draft;
    const before = last.get(draft.kind);
    last.set(draft.kind, draft);
    return before === undefined ? draft : { ...draft, needs: [...(draft.needs ?? []), stepId(before.kind, before.node)] };
  });
}
