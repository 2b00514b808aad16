import { z } from 'zod';
import { limits } from '../../model/limits.ts';
import { backupName } from '../../cluster/backups/backup.ts';
import { drainFields } from '../drain-fields.ts';
import { monitorFields } from '../monitor-fields.ts';

/** Reboots nodes as a rolling update. */
export const rebootRequest = z.object({
  operation: z.literal('reboot'),
  /** When it was requested. A resumed run leaves out the nodes that were rebooted for the same request. */
  ordered: backupName,
  /** By their names in the spec; by default all. */
  nodes: z.array(z.string()).max(limits.nodes).optional(),
  /** A shell command that runs as root on each node, after its drain and before its reboot. */
  command: z.string().min(1).max(4096).optional(),
  ...drainFields,
  ...monitorFields,
});
export type RebootRequest = z.infer<typeof rebootRequest>;
