import { registryChoices } from '../../components/chosen.ts';
import * as healthChecks from '../../plan/steps/health-checks.ts';
import * as core from '../../plan/steps/core.ts';
import { legacyKeyBackups } from '../../model/key-files.ts';
import { layout } from '../../model/layout.ts';
import type { Site } from '../../cluster/site.ts';
import { removeRenewalTimer } from './auto-renewal.ts';
import { addOnStepOutlines, stepIds } from './components.ts';
import { restoreOtherCnis } from './other-cni.ts';
import { removeScheduledBackup } from './scheduled-backup.ts';
import { stepId } from '../../plan/step-draft.ts';
import { appliedSpecContent } from '../../spec/free-form.ts';
import type { StepDraft } from './step.ts';
import { isControlPlane } from '../../spec/roles.ts';

export const removeBlobStores = [`${layout.state}/blobs`, layout.programStore].map((path) => ({ kind: 'absent', path }) as const);

/**
 * Plans the cleanup at the end of an apply (phase 15). Removes super-admin.conf, the blob stores (uploaded bundle files), private
 * key backups from earlier Barque versions, and a registry or timers that are no longer in the spec. From here on no etcd member
 * may start without data. The masters store the completion marker and the applied spec.
 */
export function finalCleanupSteps(site: Site): StepDraft[] {
  const { spec, first: firstMaster, nodes, cluster, scope } = site;
  // add-on binaries are transferred through the host's blob store
  const addOns = addOnStepOutlines(site);
  const unusedRegistryCleanup = registryChoices
    .filter(({ id }) => id !== spec.registry?.kind)
    .flatMap(({ cleanupResources: cleanup }) => cleanup);
  const applied = { kind: 'file', path: layout.applied, mode: 0o600, content: appliedSpecContent(spec) } as const;
  const systemPodsCheck = stepId(healthChecks.systemPodsReady, firstMaster);
  return nodes.flatMap((node): StepDraft[] => {
    const nodeAddOns = addOns.filter((draft) => draft.node === node);
    // the safeguards for the cluster's data must not wait for a pod that may never be Ready
    const delayedAddOns = nodeAddOns.filter(({ needs = [] }) => needs.includes(systemPodsCheck));
    const cleanupStep: StepDraft = {
      phase: 'hand-over',
      kind: core.handover,
      node,
      needs: [
        stepId(healthChecks.nodesReady, firstMaster),
        ...stepIds(nodeAddOns.filter((draft) => !delayedAddOns.includes(draft))),
      ],
      resources: [
        { kind: 'absent', path: layout.superAdminConf },
        ...(delayedAddOns.length === 0 ? removeBlobStores : []),
        // the bootstrap marker, which lets an etcd member start without data
        { kind: 'absent', path: layout.etcdBootstrapMarker },
        ...legacyKeyBackups(node).map((path) => ({ kind: 'absent', path }) as const),
        ...restoreOtherCnis(spec, node),
        ...(node.master ? unusedRegistryCleanup : []),
        ...(node.etcd && !spec.backup ? removeScheduledBackup : []),
        ...(isControlPlane(node) ? removeRenewalTimer(site) : []),
        ...(node.master ? [applied] : []),
        ...(node.master && (scope.kind === 'create' || scope.joining.has(node.name))
          ? [{ kind: 'file', path: layout.completed, mode: 0o600, content: `${cluster}\n` } as const]
          : []),
      ],
      // the applied spec lists the nodes, so it changes with the cluster's membership
      ...(node.master && { membership: { dependsOn: 'nodes', resources: [applied] } as const }),
    };
    if (delayedAddOns.length === 0) return [cleanupStep];
    return [
      cleanupStep,
      {
        phase: 'hand-over',
        kind: core.emptyBlobStores,
        node,
        needs: stepIds([cleanupStep, ...delayedAddOns]),
        resources: removeBlobStores,
      },
    ];
  });
}
