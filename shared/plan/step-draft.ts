import type { Risk, Step, StepId } from './plan.ts';
import type { Phase } from './phases.ts';
import type { Resource } from './resources/resource.ts';
import type { StepKind } from './step-kind.ts';

interface Named {
  readonly name: string;
}

/** A step before the plan sets its priority. */
export interface StepDraft<Node extends Named = Named> {
  readonly phase: Phase;
  readonly kind: StepKind;
  /** The node where the step runs. */
  readonly node: Node;
  /** The node that the step acts on, if that is not `node`. The target may be unreachable, or not exist yet. */
  readonly target?: Named;
  /** The ids of the steps that must finish first. */
  readonly needs?: readonly string[];
  readonly risk?: Risk;
  /** The step does not start after the maintenance window has ended. */
  readonly needsMaintenanceWindow?: true;
  /** Whether a run may skip the step; by default its kind decides. */
  readonly skippable?: boolean;
  readonly resources: readonly Resource[];
  /** The part of the step that depends on which other nodes are in the cluster. */
  readonly membership?: MembershipResources;
}

/**
 * The resources of a step that depend on more than the spec and the node. `dependsOn` says on what: the set of `nodes`, the set of
 * `masters`, or a secret, which can change at any time (`always`). When that changes, existing nodes receive only these
 * resources.
 */
export interface MembershipResources {
  /** `masters` stands for the etcd hosts too. */
  readonly dependsOn: 'nodes' | 'masters' | 'always';
  readonly resources: readonly Resource[];
  /** Whether a joining node runs this step only after all existing nodes have been updated to include it. */
  readonly existingNodesFirst?: true;
  /** Whether the resources name images of the bundle, so that only an apply can reconcile them. */
  readonly needsBundle?: true;
}

/** The id of a step: its kind and its node. It is the same in every plan for the same cluster. */
export const stepId = ({ title }: StepKind, node: Named): StepId => `${title}/${node.name}`;

/** Builds a step from its draft. @param priority among the steps that are ready, the highest starts first */
export const step = ({ kind, node, target = node, ...draft }: StepDraft, priority: number): Step => ({
  id: stepId(kind, target),
  phase: draft.phase,
  title: kind.title,
  host: node.name,
  needs: draft.needs ?? [],
  risk: draft.risk ?? 'reversible',
  ...(draft.needsMaintenanceWindow && { needsMaintenanceWindow: true }),
  skippable: draft.skippable ?? kind.skipWarning !== undefined,
  resources: draft.resources,
  priority,
});
