import type { Calls } from '../../../shared/contract/engine-api.ts';
import type { notify } from '../../../shared/contract/notify.ts';
import { testWebhook } from '../use-cases/notifications.ts';
import type { EngineState } from './engine-state.ts';

/** The engine call that sends a test message to a cluster's webhook. */
export const notifyCalls = ({ clusters, file }: EngineState): Pick<Calls<AbortSignal>, keyof typeof notify> => ({
  'notify.test': async ({ dir }, signal) => {
    await testWebhook(await clusters.getAny(dir), (await file.settings()).language, signal);
    return {};
  },
});
