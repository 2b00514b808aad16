import type { CommandResource } from '../plan/resources/command.ts';
import { type HostLayout, adminKubectl, kubectl } from '../model/host-layout.ts';

/**
 * Deletes a Node object. The command is skipped if the check `done` prints `donePrints`, here nothing.
 * @param unit the name under which the command is supervised; only one command per unit runs on a host at a time
 */
export const deleteNodeCommand = (layout: HostLayout, hostname: string, unit: string): CommandResource => ({
  kind: 'command',
  unit,
  argv: adminKubectl(layout, 'delete', 'node', hostname, '--ignore-not-found'),
  done: kubectl(layout, 'get', 'node', hostname, '--ignore-not-found', '-o', 'jsonpath={.metadata.name}'),
  donePrints: '',
  timeoutSeconds: 60,
  undo: 'none-needed',
});

/**
 * Force-deletes a removed node's pods in a namespace. The pod garbage collector does so only after a minute, and until then they
 * count as not Ready (pkg/controller/podgc).
 */
export function deleteNodePodsCommand(layout: HostLayout, hostname: string, namespace: string, unit: string): CommandResource {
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
