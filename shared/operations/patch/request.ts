import { z } from 'zod';
import { bundleFields } from '../bundle-fields.ts';
import { rebootRequest } from '../reboot/request.ts';

export const patchRequest = rebootRequest.omit({ command: true }).extend({ operation: z.literal('patch'), ...bundleFields });
export type PatchRequest = z.infer<typeof patchRequest>;
