// Bundles the programs for Node: the command line, the web server and the desktop application. Files that they read are copied
// beside them.
import { cp, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { build, type BuildOptions, type Plugin } from 'esbuild';

/** Leaves out zod's messages in other languages. Barque has its own, and every start would have to read them. */
const withoutZodLocales: Plugin = {
  name: 'without-zod-locales',
  setup: (bundler) => bundler.onLoad({ filter: /zod[\\/]v4[\\/]locales[\\/]index\.js$/ }, () => ({ contents: 'export {};' })),
};

/** Silences the libraries' `debug` output: with DEBUG set, that of the proxy agents shows passwords. */
const withoutDebugOutput: Plugin = {
  name: 'without-debug-output',
  setup: (bundler) =>
    bundler.onLoad({ filter: /node_modules[\\/]debug[\\/]src[\\/]index\.js$/ }, () => ({
      contents: 'module.exports = () => () => {};',
    })),
};

/** The common options for all programs that run in Node.js. */
export const nodeBuildOptions = {
  bundle: true,
  platform: 'node',
  target: 'node22',
  // ssh2 works without its native code; its modules are CommonJS and need `require` and `__dirname`
  external: ['cpu-features', './crypto/build/Release/sshcrypto.node', 'electron'],
  plugins: [withoutZodLocales, withoutDebugOutput],
  sourcemap: 'linked',
  logLevel: 'warning',
} as const satisfies BuildOptions;
const commonJs =
  "import { createRequire as requireFrom } from 'node:module';\nconst require = requireFrom(import.meta.url), __dirname = import.meta.dirname;";

/** Builds `barque` (an entry, and the program as one script for its code cache) and `barque-desktop`. Returns the paths of their sources. */
export async function buildPrograms(outdir = 'dist'): Promise<readonly string[]> {
  const { metafile } = await build({
    ...nodeBuildOptions,
    entryPoints: ['electron/cli/start.ts'],
    outfile: join(outdir, 'program.js'),
    format: 'iife',
    globalName: 'program',
    banner: { js: '(function (require, __dirname, moduleUrl) {' },
    footer: { js: 'return program; })' },
    define: { 'import.meta.url': 'moduleUrl' },
    // a script cannot import
    supported: { 'dynamic-import': false },
    // every start reads all of it
    minifyWhitespace: true,
    lineLimit: 200,
    metafile: true,
  });
  await build({
    ...nodeBuildOptions,
    entryPoints: { barque: 'electron/cli/barque.ts', 'barque-desktop': 'electron/desktop/launcher.ts' },
    outdir,
    outExtension: { '.js': '.mjs' },
    format: 'esm',
    banner: { js: '#!/usr/bin/env node' },
  });
  await copyRuntimeFiles(outdir);
  return Object.keys(metafile.inputs);
}

/** Copies the files that are read at run time: the node helper and the hash worker. */
export async function copyRuntimeFiles(outdir: string): Promise<void> {
  for (const path of ['electron/engine/node/helper', 'electron/engine/bundle/hash/hash-thread.mjs'])
    await cp(path, join(outdir, basename(path)), { recursive: true });
}

/** Builds the desktop application, its engine's process and its preload script. Returns the paths of their sources. */
export async function buildDesktop(outdir = 'dist/desktop'): Promise<readonly string[]> {
  await rm(outdir, { recursive: true, force: true });
  const built = await Promise.all([
    build({
      ...nodeBuildOptions,
      entryPoints: { main: 'electron/desktop/main.ts', engine: 'electron/desktop/engine-main.ts' },
      outdir,
      outExtension: { '.js': '.mjs' },
      format: 'esm',
      // the entry has to be loaded before the application is ready; the rest may follow later
      splitting: true,
      metafile: true,
      chunkNames: 'part-[hash]',
      banner: { js: commonJs },
    }),
    // a sandboxed preload script has to be CommonJS
    build({
      ...nodeBuildOptions,
      entryPoints: { preload: 'electron/preload/preload.ts' },
      outdir,
      outExtension: { '.js': '.cjs' },
      format: 'cjs',
      sourcemap: false,
      metafile: true,
    }),
  ]);
  await copyRuntimeFiles(outdir);
  return built.flatMap(({ metafile }) => Object.keys(metafile.inputs));
}
