import { z } from 'zod';
import { call } from './define.ts';
import { nothing, path } from './scalars.ts';

/** Webhook notifications about the outcome of runs. The URL is the secret `webhookSecret` (shared/spec/draft/secret-names.ts). */
export const notify = {
  /** Sends a message to the webhook as if a deployment had succeeded. @throws `notify.not-sent`, `notify.no-address` */
  'notify.test': call(z.strictObject({ dir: path }), nothing),
};
