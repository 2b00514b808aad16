import { layout } from '../../../model/layout.ts';
import { manifestPath } from '../../../model/host-layout.ts';
import type { CommandResource } from '../../../plan/resources/command.ts';
import type { Resource } from '../../../plan/resources/resource.ts';
import { patchDirectory } from '../../../templates/kubeadm.ts';

/** The settings that a master's manifests were last made from. */
export const documents = `${layout.config}/control-plane.yaml`;

/** kubeadm writes no manifest without this directory, which masters of the first release lack. */
export const patches: Resource = { kind: 'directory', path: patchDirectory, mode: 0o755 };

/** The supervised command that writes a pod's manifest after the deployment. */
export const unitOf = (pod: string): string => `settings-${pod.replace('kube-', '')}`;

/** How long the kubelet may take to end a pod whose manifest has changed, in seconds. */
export const kubeletSeconds = 10;

/** A phase of `kubeadm init` writes a pod's manifest anew, as it did when the cluster was created. The kubelet starts what is in it. */
export const writtenByKubeadm = (pod: string, phase: readonly string[], from = documents): CommandResource => ({
  kind: 'command',
  unit: unitOf(pod),
  argv: [`${layout.bin}/kubeadm`, 'init', 'phase', ...phase, '--config', from],
  done: ['find', manifestPath(layout, pod), '-newer', from],
  donePrints: manifestPath(layout, pod),
  watch: [from],
  timeoutSeconds: 60,
  undo: 'none-needed',
});
