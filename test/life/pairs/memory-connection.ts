import * as real from '../../../electron/engine/hosts/connection-context.ts';
import type { ConnectOptions } from '../../../electron/engine/hosts/fleet.ts';

// The judge's bundle has this module in place of the real one, so that the command line reaches the simulated hosts without SSH.

export * from '../../../electron/engine/hosts/connection-context.ts';

/** How the next command connects. */
export const connection: { transport: ConnectOptions['simulatedTransport'] } = { transport: undefined };

export const openConnectionContext: typeof real.openConnectionContext = (workspace, inputs, signal) =>
  real.openConnectionContext(workspace, { ...inputs, simulatedTransport: connection.transport }, signal);
