// The single executable: the command line, the UI and Node.js in one file, without any dependency
// (https://nodejs.org/docs/latest-v22.x/api/single-executable-applications.html).
import { execFile } from 'node:child_process';
import { cp, mkdir, rm, writeFile } from 'node:fs/promises';
import { basename, extname, join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import manifest from '../package.json' with { type: 'json' };
import { listFilesRecursively, writeArchive, writeZip } from './archive.ts';
import { buildRenderer } from './renderer.ts';
import { nodeThirdParty, nodeRuntime, type Target, hostTarget } from './node-runtime.ts';
import { copyRuntimeFiles, nodeBuildOptions } from './programs.ts';
import { legalFiles, writeLegalFiles } from './third-party.ts';

const run = promisify(execFile);
const postject = fileURLToPath(import.meta.resolve('postject/dist/cli.js'));
/** The sentinel that tells Node.js whether an application is embedded. */
export const fuse = 'NODE_SEA_FUSE_fce680ab2cc467b6e072b8b5df1996b2';

/**
 * Builds the executable into `folder` and returns its path; with the licences and the bill of materials beside it.
 * @param runtime the Node.js that it contains
 * @param generator the same version of Node.js for this machine, if `runtime` is for another
 */
export async function buildExecutable(folder: string, runtime: string, generator = runtime): Promise<string> {
  await rm(folder, { recursive: true, force: true });
  const assetsDir = join(folder, 'within');
  const [cliSources, uiSources] = await Promise.all([
    bundle(join(folder, 'barque.cjs')),
    buildRenderer(join(assetsDir, 'face')),
    mkdir(assetsDir, { recursive: true }).then(() => copyRuntimeFiles(assetsDir)),
  ]);
  const assets = Object.fromEntries(
    (await listFilesRecursively(assetsDir)).map((file) => [file.split(sep).join('/'), resolve(assetsDir, file)]),
  );
  await writeFile(join(folder, 'names'), JSON.stringify(Object.keys(assets)));
  const settings = {
    main: 'barque.cjs',
    output: 'blob',
    disableExperimentalSEAWarning: true,
    // a code cache only works in the Node.js build that generated it
    useCodeCache: generator === runtime,
    assets: { ...assets, names: 'names' },
  };
  await writeFile(join(folder, 'sea.json'), JSON.stringify(settings));
  // with a fixed seed the code cache is the same each time
  await run(resolve(generator), ['--random-seed=1', '--experimental-sea-config', 'sea.json'], { cwd: folder });
  const executable = join(folder, extname(runtime) === '.exe' ? 'barque.exe' : 'barque');
  await cp(runtime, executable);
  const isMac = basename(runtime).includes('macos');
  if (isMac) await run('codesign', ['--remove-signature', executable]);
  const injectOptions = ['--sentinel-fuse', fuse, ...(isMac ? ['--macho-segment-name', 'NODE_SEA'] : [])];
  // in a child process, because postject prints a warning for every section that it cannot name
  await run(process.execPath, [postject, executable, 'NODE_SEA_BLOB', join(folder, 'blob'), ...injectOptions]);
  // Apple silicon requires a signature; an ad hoc one needs no certificate
  if (isMac) await run('codesign', ['--sign', '-', executable]);
  await writeLegalFiles(folder, [...cliSources, ...uiSources], [await nodeThirdParty()]);
  return executable;
}

/** Bundles the command line as CommonJS, as a single executable needs it. Returns its source files. */
async function bundle(outfile: string): Promise<string[]> {
  const { metafile } = await build({
    ...nodeBuildOptions,
    entryPoints: ['electron/cli/executable.ts'],
    outfile,
    format: 'cjs',
    sourcemap: false,
    metafile: true,
    // files are read from the embedded assets, so any URL will do; Windows requires a drive letter
    define: { 'import.meta.url': '"file:///C:/"' },
  });
  return Object.keys(metafile.inputs);
}

/** Packs the executable with its licences and SBOM; the same files give the same archive. Returns its path. */
export async function packExecutable(target: Target, out: string): Promise<string> {
  const name = `barque-${manifest.version}-${target}`;
  const folder = join(out, 'work', name);
  const executable = await buildExecutable(folder, await nodeRuntime(target), await nodeRuntime(hostTarget));
  const write = target === 'windows-x64' ? writeZip : writeArchive;
  return await write(name, folder, [basename(executable), ...legalFiles], out);
}
