// The Helm commands of a spec's charts and of an application's components.
import { adminKubectl, type HostLayout } from '../../../model/host-layout.ts';
import { hashRevision } from '../../../model/text/revision.ts';
import type { CommandResource, HelmChange, HelmRelease } from '../../../plan/resources/command.ts';
import { releaseLabel } from './ownership.ts';

/** Helm on a master. */
export interface Helm {
  readonly binary: string;
  readonly layout: HostLayout;
}

export const helmArgv = ({ binary, layout }: Helm, namespace: string, ...words: readonly string[]): string[] => [
  ...[binary, ...words],
  ...['--kubeconfig', layout.adminConf, '--namespace', namespace],
];

/** Prints the release if its latest revision has this label and is deployed. */
export const listDeployed = (helm: Helm, { namespace, name, revision }: HelmChange, ...format: readonly string[]): string[] => [
  ...[...helmArgv(helm, namespace, 'list'), '--deployed', ...format],
  ...['--filter', `^${name}$`, '--selector', `${releaseLabel}=${revision}`],
];

/** The unit in which Helm changes a release. A unit's name has at most 64 characters. */
export function helmUnit({ namespace, name }: HelmRelease): string {
  const unit = `helm-${namespace}-${name}`;
  return unit.length <= 64 ? unit : `${unit.slice(0, 40)}-${hashRevision(unit)}`.slice(0, 64);
}

/** Whether an uninstall has done its work, and failed only because Helm 4 ended its wait before the timeout. */
export const hasStoppedWaitingEarly = (errors: string): boolean =>
  /uninstallation completed with 1 error\(s\): resource \S+ still exists/.test(errors) && !errors.includes('deadline exceeded');

interface HelmCall {
  /** The verb and its operands. */
  readonly words: readonly string[];
  readonly flags: readonly string[];
  readonly timeoutSeconds: number;
  /** By default the command is done when the revision is deployed. */
  readonly check?: Pick<CommandResource, 'done' | 'watch' | 'stamp'> | undefined;
}

/** A command that creates a revision, and waits until its pods are Ready. */
export function helmCommand(helm: Helm, change: HelmChange, { words, flags, timeoutSeconds, check }: HelmCall): CommandResource {
  const get = adminKubectl(helm.layout, '--namespace', change.namespace, '--request-timeout', '5s', 'get');
  const timeout = timeoutSeconds % 60 === 0 ? `${timeoutSeconds / 60}m` : `${timeoutSeconds}s`;
  return {
    kind: 'command',
    unit: helmUnit(change),
    argv: [...helmArgv(helm, change.namespace, ...words), ...flags, '--wait', '--timeout', timeout],
    ...(check ?? { done: listDeployed(helm, change, '--short'), donePrints: change.name }),
    helmRelease: change,
    diagnostics: [
      [...get, 'pods', '-o', 'wide'],
      [...get, 'events', '--field-selector', 'type=Warning'],
    ],
    // the timeout applies to the hooks before, to the rollout and to the hooks after it, one by one
    timeoutSeconds: 3 * timeoutSeconds + 60,
    undo: 'none-needed',
  };
}
