import type { Session } from 'electron';
import { contentPolicy, type ServedFile } from '../engine/api/renderer-files.ts';
import { page } from './scheme.ts';

const policy = contentPolicy("'self'");

/** URLs of files that the page created in memory, to be saved. */
const ownBlobPrefix = `blob:${page}`;

const allowedPermissions: ReadonlySet<string> = new Set(['notifications', 'clipboard-sanitized-write']);

/**
 * Serves the UI's files and blocks all other URLs. Denies every permission except notifications (for the end of a run) and
 * clipboard writes.
 */
export function restrictSession(session: Session, files: ReadonlyMap<string, ServedFile>): void {
  session.protocol.handle('app', (request) => {
    const { host, pathname, search } = new URL(request.url);
    const file = host === 'barque' && search === '' && request.method === 'GET' ? files.get(pathname) : undefined;
    if (file === undefined) return new Response(null, { status: 404 });
    return new Response(new Uint8Array(file.content), {
      headers: { 'Content-Type': file.type, 'Content-Security-Policy': policy, 'X-Content-Type-Options': 'nosniff' },
    });
  });
  session.webRequest.onBeforeRequest(({ url }, decide) => {
    decide({
      cancel: !url.startsWith(page) && !url.startsWith(ownBlobPrefix) && !url.startsWith('data:') && !url.startsWith('devtools:'),
    });
  });
  session.setPermissionRequestHandler((_contents, permission, decide) => decide(allowedPermissions.has(permission)));
  session.setPermissionCheckHandler((_contents, permission) => allowedPermissions.has(permission));
  session.setDevicePermissionHandler(() => false);
  // Only files that the page itself created can be saved, to a place that the user chooses.
  session.on('will-download', (event, item) => {
    if (!item.getURL().startsWith(ownBlobPrefix)) event.preventDefault();
  });
}
