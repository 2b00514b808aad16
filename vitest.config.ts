import { existsSync, readFileSync, statfsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';

const timeouts = { testTimeout: 60_000, hookTimeout: 60_000 };
/** Tests that replace modules by `vi.mock`. */
const isolated = '**/*.isolated.test.ts';
/** The folders whose tests work on hosts: simulated ones, SSH servers and real shells. */
const onHosts = [
  'electron/engine/{api,operations,simulator,reports/support,ssh}/**/*.test.ts',
  'test/contract/**/*.test.ts',
  'test/life/pairs/share.test.ts',
];
const e2e = 'test/e2e/**/*.test.ts';
const packages = 'test/packages/**/*.test.ts';

/** Puts temporary files into memory, if there is room for them: Barque syncs most files that it writes, which takes long on a disk. */
function inMemory(): Record<string, string> {
  const mounts = existsSync('/proc/mounts') ? readFileSync('/proc/mounts', 'utf8') : '';
  const options = / \/dev\/shm tmpfs (\S+)/.exec(mounts)?.[1]?.split(',') ?? [];
  if (!options.includes('rw') || options.includes('noexec')) return {};
  const { bavail, bsize } = statfsSync('/dev/shm');
  return bavail * bsize > 4 * 2 ** 30 ? { TMPDIR: '/dev/shm' } : {};
}

/** Most tests are shorter than the time for loading their modules. Modules keep no state except caches, so files can share them. */
const sharingModules = { ...timeouts, env: inMemory(), isolate: false };

export default defineConfig({
  test: {
    reporters: ['default', './test/unit/closing-line.ts'],
    // Many tests wait for hosts. The projects share the workers in the order of their names, so the long browser tests start first.
    maxWorkers: availableParallelism(),
    projects: [
      {
        test: {
          ...sharingModules,
          name: 'quick',
          include: ['{build,shared,electron,renderer,test}/**/*.test.ts'],
          exclude: [...onHosts, isolated, e2e, packages],
        },
      },
      {
        test: {
          ...sharingModules,
          name: 'hosts',
          include: onHosts,
          exclude: [isolated],
          globalSetup: './test/contract/prerequisites.ts',
          // some repeat an operation dozens of times, beside a browser
          testTimeout: 180_000,
        },
      },
      { test: { ...timeouts, name: 'isolated', include: [isolated], env: inMemory() } },
      {
        test: {
          ...timeouts,
          name: 'e2e',
          include: [e2e],
          exclude: [isolated],
          isolate: false,
          globalSetup: './test/e2e/prerequisites.ts',
          // the default of one second is too short beside other tests
          expect: { poll: { timeout: 30_000 } },
        },
      },
      { test: { ...timeouts, name: 'packages', include: [packages], sequence: { groupOrder: 1 } } },
    ],
  },
});
