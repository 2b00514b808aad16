import type { Leaf } from '../../cluster/certificates/leaves.ts';
import type { Site } from '../../cluster/site.ts';
import { awaitSystemPods, moveNode } from '../../plan/steps/node-lifecycle.ts';
import { restartAgentsAtOnce } from '../ca-change/ca-change.ts';
import { controlPlaneFiles, etcdFiles, nodeCaFiles, type PhaseContext } from '../ca-change/node-resources.ts';
import { stepIds } from '../planner/components.ts';
import { publishCaStep } from '../planner/publish-ca.ts';
import type { StepDraft } from '../planner/step.ts';
import { isControlPlane } from '../../spec/roles.ts';

/** Adds the workspace's CA certificates to the files that a move writes. */
export function withCaFiles(site: Site, steps: readonly StepDraft[]): StepDraft[] {
  // the move writes the leaf certificates itself
  const context: PhaseContext = { site, phase: 'extend', leaves: [], hasEtcdKey: true };
  return steps.map((step) => {
    const { kind, node, resources } = step;
    if (kind !== moveNode) return step;
    const ofControlPlane = [
      ...(isControlPlane(node) ? etcdFiles(context, node) : []),
      ...(node.master ? controlPlaneFiles(context, node) : []),
    ];
    return { ...step, resources: [...ofControlPlane, ...nodeCaFiles(site, node), ...resources] };
  });
}

/**
 * Makes a move install extended CAs. Pods get them only from the controller manager, which starts last. So the kubelets and the
 * system containers restart once more, as in an extension after expiry, before the move waits for the system pods.
 */
export function withCaExtension(
  site: Site,
  steps: readonly StepDraft[],
  leaves: readonly Leaf[],
  requestedAt: string,
): StepDraft[] {
  const restarts = restartAgentsAtOnce({ site, phase: 'extend', leaves, hasEtcdKey: true }, requestedAt);
  return withCaFiles(site, steps).flatMap((step) => {
    if (step.kind !== awaitSystemPods) return [step];
    const { phase, needs = [] } = step;
    const publish = { ...publishCaStep(site, site.first, requestedAt), phase, needs };
    return [
      publish,
      ...restarts.map((restart) => ({ ...restart, phase, needs: stepIds([publish]) })),
      { ...step, needs: stepIds(restarts) },
    ];
  });
}
