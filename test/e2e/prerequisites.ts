import { existsSync } from 'node:fs';
import { hasSecretService } from '../desktop/secret-service.ts';
import { installPackages } from '../lab/needs.ts';

/** If these cannot be installed, the tests that need them are skipped. */
const tryInstall = (packages: readonly string[]) => installPackages(packages).catch(() => undefined);

/** A browser on this machine, or undefined. */
export const findBrowser = (): string | undefined =>
  [process.env['BARQUE_BROWSER'], '/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'].find(
    (path) => path && existsSync(path),
  );
const fontDirs = ['/usr/share/fonts/truetype/wqy', '/usr/share/fonts/opentype/noto', '/usr/share/fonts/noto-cjk'];

/** A browser on this machine, with Chinese fonts. Installed with apt if possible; otherwise undefined. */
export async function provideBrowser(): Promise<string | undefined> {
  const missing = [
    ...(findBrowser() === undefined ? ['chromium'] : []),
    ...(process.platform === 'linux' && !fontDirs.some((folder) => existsSync(folder)) ? ['fonts-wqy-zenhei'] : []),
  ];
  if (missing.length > 0) await tryInstall(missing);
  return findBrowser();
}

/** Vitest's global setup: installs the browser before several workers would try it at the same time. */
export async function setup(): Promise<void> {
  await provideBrowser();
}

/** Whether a desktop's secret service is available (GNOME's keyring and a session bus). Installed like the browser. */
export async function provideSecretService(): Promise<boolean> {
  if (!hasSecretService()) await tryInstall(['dbus', 'gnome-keyring']);
  return hasSecretService();
}
