import { homedir } from 'node:os';
import { join, resolve } from 'node:path';

/** The directories of the application. */
export interface Folders {
  /** For workspaces of new clusters. */
  readonly home: string;
  /** For settings. */
  readonly config: string;
}

/** `~/Barque`, and the operating system's directory for settings; `BARQUE_HOME` and `BARQUE_CONFIG` override them. */
export function resolveFolders(environment: NodeJS.ProcessEnv, platform: NodeJS.Platform = process.platform): Folders {
  const userHome = homedir();
  const configByPlatform: Partial<Record<NodeJS.Platform, string>> = {
    darwin: join(userHome, 'Library', 'Application Support', 'Barque'),
    win32: join(environment['APPDATA'] ?? join(userHome, 'AppData', 'Roaming'), 'Barque'),
  };
  return {
    home: resolve(environment['BARQUE_HOME'] ?? join(userHome, 'Barque')),
    config: resolve(
      environment['BARQUE_CONFIG'] ??
        configByPlatform[platform] ??
        join(environment['XDG_CONFIG_HOME'] ?? join(userHome, '.config'), 'barque'),
    ),
  };
}
