import { z } from 'zod';
import { backupName } from '../cluster/backups/backup.ts';
import { hostText } from '../model/host-text.ts';

/** The operations on an adopted cluster. */
export const careRequest = z.discriminatedUnion('action', [
  z.strictObject({ action: z.literal('renew') }),
  z.strictObject({ action: z.literal('backup') }),
  z.strictObject({
    action: z.literal('restore'),
    backup: backupName,
    /** The cluster's name, as the operator typed it to confirm. */
    cluster: z.string().max(300),
  }),
  z.strictObject({ action: z.literal('release') }),
]);
export type CareRequest = z.infer<typeof careRequest>;

const stepName = z.enum([
  'sign',
  'replace-certificates',
  'restart',
  'await-ready',
  'renew-others',
  'snapshot',
  'prepare-restore',
  'stop-control-plane',
  'swap-data',
  'start-control-plane',
  'restart-kubelets',
  'remove-leftovers',
  'forget',
]);
export type StepName = z.infer<typeof stepName>;

const notice = z.enum(['api-interrupted', 'copied-kubeconfigs', 'data-lost', 'revision-not-bumped']);
export type Notice = z.infer<typeof notice>;

export const careStep = z.strictObject({
  step: stepName,
  hosts: z.array(hostText()),
  details: z.array(hostText()).describe('files, components or the name of a backup'),
});
export type CareStep = z.infer<typeof careStep>;

/** What an operation will do. Without steps there is nothing to do. */
export const carePreview = z.strictObject({ steps: z.array(careStep), notices: z.array(notice) });
export type CarePreview = z.infer<typeof carePreview>;
