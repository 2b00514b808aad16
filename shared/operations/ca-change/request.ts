import { z } from 'zod';
import { backupName } from '../../cluster/backups/backup.ts';
import { type CaPhase, rotationPhases } from '../../cluster/certificates/ca-change.ts';

/** `requestedAt` is a timestamp in the format of a backup's name. A resumed run uses it to skip the restarts that are done. */
export const extendCaRequest = z.object({ operation: z.literal('extend-ca'), requestedAt: backupName });

export const rotateCaRequest = z.object({
  operation: z.literal('rotate-ca'),
  requestedAt: backupName,
  phase: z.enum(rotationPhases),
  /** Continue although nodes have joined without Barque. The user must update those nodes. */
  allowUnmanaged: z.boolean().optional(),
});

export type CaChangeRequest = z.infer<typeof extendCaRequest> | z.infer<typeof rotateCaRequest>;

export const phaseOf = (request: CaChangeRequest): CaPhase => ('phase' in request ? request.phase : 'extend');
