import { homedir } from 'node:os';
import { join } from 'node:path';

/** A folder in the user's cache directory. Whatever is there may be deleted. */
export function cacheFolder(name: 'downloads' | 'code', env: NodeJS.ProcessEnv): string {
  const base =
    process.platform === 'win32' ? (env['LOCALAPPDATA'] ?? homedir()) : (env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'));
  return join(base, 'barque', name);
}
