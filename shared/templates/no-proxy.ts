import { unitPath } from '../model/layout.ts';
import { noProxyEnvironment } from '../model/text/unit.ts';

/**
 * The drop-in that clears systemd's proxy variables for a unit. It is read first, so the site's own drop-in can set one. It is not part of the unit
 * file, because a change to that restarts the service on existing nodes.
 */
export const noProxyDropIn = (unit: string): { readonly path: string; readonly content: string } => ({
  path: `${unitPath(unit)}.d/00-barque-no-proxy.conf`,
  content: `[Service]\n${noProxyEnvironment}\n`,
});
