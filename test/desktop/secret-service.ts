import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';

/** A secret service for the desktop application: the environment variables to use it, and how to stop it. */
export interface SecretService {
  readonly env: Readonly<Record<string, string>>;
  readonly close: () => Promise<void>;
}

const programs = { bus: '/usr/bin/dbus-daemon', keyring: '/usr/bin/gnome-keyring-daemon' };

/** Whether GNOME's keyring and a session bus are installed. */
export const hasSecretService = (): boolean => Object.values(programs).every((program) => existsSync(program));

/**
 * Starts a session bus with an unlocked GNOME keyring, as after logging in to a desktop.
 * @param folder an empty directory, where the keyring's files remain
 */
export async function openSecretService(folder: string): Promise<SecretService> {
  const socket = join(folder, 'bus');
  await mkdir(join(folder, 'run'), { recursive: true, mode: 0o700 });
  const env = {
    DBUS_SESSION_BUS_ADDRESS: `unix:path=${socket}`,
    XDG_RUNTIME_DIR: join(folder, 'run'),
    XDG_DATA_HOME: join(folder, 'data'),
    // Electron uses this to select the secret service
    XDG_CURRENT_DESKTOP: 'GNOME',
  };
  const bus = spawn(programs.bus, ['--session', '--nofork', '--print-address', `--address=unix:path=${socket}`], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  await new Promise<void>((resolve, reject) => {
    bus.stdout.once('data', () => resolve());
    bus.once('exit', (code) => reject(new Error(`dbus-daemon ended with ${String(code)} before it was ready`)));
  });
  // it becomes a daemon when it is ready, and ends together with its bus
  const keyring = spawn(programs.keyring, ['--daemonize', '--unlock', '--components=secrets'], {
    env: { ...process.env, ...env },
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  keyring.stdin.end('the password of a login');
  await once(keyring, 'exit');
  const code = keyring.exitCode;
  if (code !== 0) throw new Error(`gnome-keyring-daemon ended with ${String(code)}`);
  return {
    env,
    close: async () => {
      bus.kill();
      await once(bus, 'exit');
    },
  };
}
