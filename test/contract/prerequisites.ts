import { hasCommand, installPackages } from '../lab/needs.ts';

/** Vitest's global setup: installs BusyBox, one of the shells that the helper is tested with. Without it those tests are skipped. */
export async function setup(): Promise<void> {
  if (!(await hasCommand('busybox'))) await installPackages(['busybox']).catch(() => undefined);
}
