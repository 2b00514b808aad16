import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build, type Plugin } from 'esbuild';
import { copyRuntimeFiles, nodeBuildOptions } from '../../../build/programs.ts';

const memoryConnection = join(import.meta.dirname, 'memory-connection.ts');

const connectInMemory: Plugin = {
  name: 'connect-in-memory',
  setup: (bundler) =>
    bundler.onResolve({ filter: /\/connection-context\.ts$/ }, ({ importer }) =>
      importer === memoryConnection ? undefined : { path: memoryConnection },
    ),
};

/**
 * Bundles the judge and runs it in a process of its own, since it replaces the clocks. Edits to the sources do not reach a running one.
 * @param print receives its output
 * @returns its exit status
 */
export async function launchJudge(args: readonly string[], print: (text: string) => void, signal: AbortSignal): Promise<number> {
  const inMemory = process.env['TMPDIR'] === undefined && existsSync('/dev/shm');
  const folder = await mkdtemp(join(inMemory ? '/dev/shm' : tmpdir(), 'barque-pairs-'));
  try {
    const outfile = join(folder, 'pairs.mjs');
    await build({
      ...nodeBuildOptions,
      ...{ entryPoints: [join(import.meta.dirname, 'main.ts')], outfile, format: 'esm', sourcemap: false },
      plugins: [...nodeBuildOptions.plugins, connectInMemory],
      banner: {
        js: "import { createRequire as requireFrom } from 'node:module';\nconst require = requireFrom(import.meta.url), __dirname = import.meta.dirname;",
      },
    });
    await copyRuntimeFiles(folder);
    const flags = [
      '--max-semi-space-size=64',
      '--single-threaded-gc',
      ...(process.env['BARQUE_PROFILE'] ? ['--cpu-prof', '--cpu-prof-dir=coverage'] : []),
    ];
    const child = spawn(process.execPath, [...flags, outfile, ...args], {
      // commands add their workspace to a list in the user's configuration
      env: { ...process.env, TMPDIR: folder, XDG_CONFIG_HOME: folder },
      stdio: ['ignore', 'pipe', 'inherit'],
      signal,
    });
    child.stdout.setEncoding('utf8').on('data', print);
    await once(child, 'close');
    return child.exitCode ?? 1;
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
