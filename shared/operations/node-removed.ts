import { layout } from '../model/layout.ts';
import type { CommandResource } from '../plan/resources/command.ts';

const kubectl = (...args: string[]) => [`${layout.bin}/kubectl`, '--kubeconfig', layout.adminConf, ...args];

/** Kubernetes has no node of this name. @param unit the name of the command that removes it */
export const nodeRemoved = (hostname: string, unit: string): CommandResource => ({
  kind: 'command',
  unit,
  argv: kubectl('delete', 'node', hostname, '--ignore-not-found'),
  done: kubectl(...['--request-timeout=10s', 'get', 'node', hostname, '--ignore-not-found', '-o', 'jsonpath={.metadata.name}']),
  donePrints: '',
  timeoutSeconds: 60,
  undo: 'none-needed',
});

/**
 * A namespace has no pods of a node that was removed. Kubernetes deletes them by itself, but only after a minute, and until then they
 * count as pods that are not Ready (pkg/controller/podgc).
 */
export function podsRemoved(hostname: string, namespace: string, unit: string): CommandResource {
  const pods = ['pods', '--namespace', namespace, `--field-selector=spec.nodeName=${hostname}`];
  return {
    kind: 'command',
    unit,
    argv: kubectl('delete', ...pods, '--force', '--grace-period=0', '--ignore-not-found'),
    done: kubectl('--request-timeout=10s', 'get', ...pods, '-o', 'jsonpath={.items[*].metadata.name}'),
    donePrints: '',
    timeoutSeconds: 60,
    undo: 'none-needed',
  };
}
