import { protocol } from 'electron';

/** The origin of the UI: its own URL scheme, with neither a server nor the file system behind it. */
export const origin = 'app://barque';
export const page = `${origin}/`;

/** Has to be called before the application is ready. */
export const registerScheme = (): void =>
  protocol.registerSchemesAsPrivileged([
    { scheme: 'app', privileges: { standard: true, secure: true, supportFetchAPI: true, codeCache: true } },
  ]);
