import { layout, unitPath } from '../../model/layout.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { etcdctlAccess } from '../../cluster/health/etcd.ts';
import type { Site } from '../../cluster/site.ts';
import { scheduledBackup as kind } from '../../plan/steps/backup.ts';
import { nodesReady } from '../../plan/steps/health-checks.ts';
import { stepId } from '../../plan/step-draft.ts';
import { systemId } from '../../catalog/systems/all.ts';
import type { BackupSpec } from '../../spec/cluster-spec.ts';
import { backupScript, backupService, backupTimer, scheduledBackups } from '../../templates/scheduled-backup.ts';
import { etcdClientPki } from './etcd.ts';
import type { StepDraft } from './step.ts';
import { etcdNodes } from '../../spec/roles.ts';

const { script, service, timer } = scheduledBackups;

/** The timer that takes etcd snapshots on a host, with that host's `etcdctl` and its flags. */
export function backupTimerResources(backup: BackupSpec, etcdctl: readonly string[], system: string | undefined): Resource[] {
  const files = [
    { path: script, mode: 0o600, content: backupScript(backup, etcdctl) },
    { path: unitPath(service), mode: 0o644, content: backupService },
    { path: unitPath(timer), mode: 0o644, content: backupTimer(backup, system) },
  ];
  return [
    { kind: 'directory', path: layout.backups, mode: 0o700 },
    ...files.map((file) => ({ kind: 'file', ...file }) as const),
    { kind: 'service', unit: timer, started: true, watch: files.map(({ path }) => path) },
  ];
}

/** Installs that timer beside each member, if the spec enables backups. */
export function scheduledBackup({ spec, nodes, first: firstMaster }: Site): StepDraft[] {
  const { backup } = spec;
  if (!backup) return [];
  const etcdctl = [layout.etcdctl, ...etcdctlAccess(etcdClientPki(spec, layout))];
  return etcdNodes({ nodes }).map((node) => ({
    phase: 'add-ons',
    kind,
    node,
    needs: [stepId(nodesReady, firstMaster)],
    resources: backupTimerResources(backup, etcdctl, systemId(node.facts)),
  }));
}

/** Removes the backup timer. The snapshots stay until the host is removed from the cluster. */
export const removeScheduledBackup: readonly Resource[] = [
  { kind: 'no-service', unit: timer },
  { kind: 'no-service', unit: service },
  { kind: 'absent', path: script },
];
