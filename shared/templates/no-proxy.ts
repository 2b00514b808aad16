import { unitPath } from '../model/layout.ts';
import { noProxyEnvironment } from '../model/text/unit.ts';

/**
 * The drop-in that clears systemd's proxy variables for a unit. It is read first, so an administrator's drop-in can still set a
 * proxy. It is separate from the unit file, because changing the unit file would restart the service on existing nodes.
 */
export const noProxyDropIn = (unit: string): { readonly path: string; readonly content: string } => ({
  path: `${unitPath(unit)}.d/00-barque-no-proxy.conf`,
  content: `[Service]\n${noProxyEnvironment}\n`,
});
