import type { CommandResource } from '../plan/resources/command.ts';
import { type HostLayout, adminKubectl, kubectl } from '../model/host-layout.ts';

/** Kubernetes has no node of this name. @param unit the name of the command that removes it */
export const nodeRemoved = (layout: HostLayout, hostname: string, unit: string): CommandResource => ({
  kind: 'command',
  unit,
  argv: adminKubectl(layout, 'delete', 'node', hostname, '--ignore-not-found'),
  done: kubectl(layout, 'get', 'node', hostname, '--ignore-not-found', '-o', 'jsonpath={.metadata.name}'),
  donePrints: '',
  timeoutSeconds: 60,
  undo: 'none-needed',
});

/**
 * A namespace has no pods of a node that was removed. Kubernetes deletes them by itself, but only after a minute, and until then they
 * count as pods that are not Ready (pkg/controller/podgc).
 */
export function podsRemoved(layout: HostLayout, hostname: string, namespace: string, unit: string): CommandResource {
  const pods = ['pods', '--namespace', namespace, `--field-selector=spec.nodeName=${hostname}`];
  return {
    kind: 'command',
    unit,
    argv: adminKubectl(layout, 'delete', ...pods, '--force', '--grace-period=0', '--ignore-not-found'),
    done: kubectl(layout, 'get', ...pods, '-o', 'jsonpath={.items[*].metadata.name}'),
    donePrints: '',
    timeoutSeconds: 60,
    undo: 'none-needed',
  };
}
