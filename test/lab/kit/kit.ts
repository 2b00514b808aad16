import { existsSync } from 'node:fs';
import { cp, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { madeOnce, recipeKey } from '../cache.ts';
import { run } from '../command.ts';
import { hasCommand } from '../needs.ts';
import { layerTar } from '../rootfs.ts';
import type { Lab } from '../settings.ts';
import {
  assertVersionKept,
  condaForge,
  condaForgePath,
  goBuild,
  goMod,
  kubernetes,
  kubernetesPrograms,
  recipesFor,
  type Recipe,
} from './recipes.ts';

/** Receives progress messages about the build. */
type Report = (line: string) => void;

const mainFilePath = (recipe: Recipe): string | undefined => recipe.main && join(import.meta.dirname, 'main', recipe.main);

/** The directory for the programs of a component, whose name contains the key of its recipe. */
export async function componentPath(lab: Lab, recipe: Recipe): Promise<string> {
  const main = mainFilePath(recipe);
  const key = recipeKey(JSON.stringify(recipe), main ? await readFile(main) : '');
  return join(lab.cache, 'kit', `${recipe.name}-${recipe.version}-${key}`);
}

/** Builds a component, unless it exists. Kubernetes takes minutes, the others at most one. */
export async function component(lab: Lab, recipe: Recipe, report?: Report, signal?: AbortSignal): Promise<string> {
  const buildInto = async (work: string): Promise<void> => {
    report?.(`building ${recipe.name} ${recipe.version}`);
    await build(lab, recipe, work, signal);
  };
  return await madeOnce(await componentPath(lab, recipe), buildInto, signal);
}

/** Go's settings for another architecture. C code is linked with that architecture's libseccomp, which is unpacked into `source`. */
async function crossCompiling(
  lab: Lab,
  { arch, cgo }: Recipe,
  source: string,
  signal?: AbortSignal,
): Promise<Record<string, string>> {
  if (arch === undefined) return {};
  if (!cgo) return { GOARCH: arch };
  const root = join(source, '.sysroot');
  await mkdir(root);
  await run('tar', ['-C', root, '-xf', await layerTar(lab, 'libseccomp', signal, arch)], { signal });
  return {
    GOARCH: arch,
    CC: 'aarch64-linux-gnu-gcc',
    PKG_CONFIG_SYSROOT_DIR: root,
    PKG_CONFIG_LIBDIR: join(root, 'usr/lib/aarch64-linux-gnu/pkgconfig'),
  };
}

async function build(lab: Lab, recipe: Recipe, work: string, signal: AbortSignal | undefined): Promise<void> {
  const source = join(work, 'source');
  const main = mainFilePath(recipe);
  await mkdir(source);
  const target = await crossCompiling(lab, recipe, source, signal);
  const go = async (...args: string[]): Promise<string> =>
    run('go', args, {
      cwd: source,
      env: { GOFLAGS: `${process.env['GOFLAGS'] ?? ''} -mod=mod`, GOGC: '400', CGO_ENABLED: recipe.cgo ? '1' : '0', ...target },
      signal,
    });
  await writeFile(join(source, 'go.mod'), goMod(recipe));
  if (main) await cp(main, join(source, 'main.go'));
  if (recipe.generated) {
    const copy = join(source, '.module');
    await run('cp', [
      '-R',
      '--no-preserve=mode',
      await downloadModuleSource(`${recipe.module ?? ''}@v${recipe.version}`, signal),
      copy,
    ]);
    for (const [path, text] of Object.entries(recipe.generated)) {
      await mkdir(dirname(join(copy, path)), { recursive: true });
      await writeFile(join(copy, path), text);
    }
    await go('mod', 'edit', `-replace=${recipe.module ?? ''}=./.module`);
  }
  // With replaced modules the requirements have to be computed; otherwise the module's own are used.
  // -e, because the modules that only their tests need may not be served.
  if (recipe.replace) {
    await go('mod', 'tidy', '-e');
    assertVersionKept(recipe, await readFile(join(source, 'go.mod'), 'utf8'));
  }
  for (const name of Object.keys(recipe.programs)) await go(...goBuild(recipe, name, join(work, name)));
  await rm(source, { recursive: true });
}

/** The paths of all programs of a kit, by name. */
export type Kit = ReadonlyMap<string, string>;

/** Builds the programs of these recipes, one after the other. */
export async function buildPrograms(
  lab: Lab,
  recipes: readonly Recipe[],
  report?: Report,
  signal?: AbortSignal,
): Promise<Map<string, string>> {
  const programs = new Map<string, string>();
  for (const recipe of recipes) {
    const directory = await component(lab, recipe, report, signal);
    for (const name of Object.keys(recipe.programs)) programs.set(name, join(directory, name));
  }
  return programs;
}

const condaPath = (lab: Lab, packages: readonly string[]): string => join(lab.cache, 'kit', `conda-${recipeKey(...packages)}`);

/** The packages of conda-forge with a version of Kubernetes and Helm; undefined for a version that is built here. */
const condaKubernetes = (version: string): string[] | undefined =>
  [condaForge.kubernetes, ...condaForgePath].some((one) => one === version)
    ? [...['server', 'node', 'client'].map((name) => `kubernetes-${name}=${version}`), `kubernetes-helm=${condaForge.helm}`]
    : undefined;

/** Whether the programs of these recipes are built. */
export const hasPrograms = async (lab: Lab, recipes: readonly Recipe[]): Promise<boolean> =>
  (await Promise.all(recipes.map((recipe) => componentPath(lab, recipe)))).every((path) => existsSync(path));

/** Whether `kit` has nothing to build or to download for these versions. */
export const hasKits =
  (...versions: readonly string[]) =>
  async (lab: Lab): Promise<boolean> => {
    for (const version of versions) {
      const packages = condaKubernetes(version);
      if (packages !== undefined && !existsSync(condaPath(lab, packages))) return false;
      const recipes = recipesFor(version);
      const recipesToBuild =
        packages === undefined ? [kubernetes(version), ...recipes] : recipes.filter(({ name }) => name !== 'helm');
      if (!(await hasPrograms(lab, recipesToBuild))) return false;
    }
    return true;
  };

/** Installs packages of conda-forge, given as `name=version`, without their dependencies. Returns the directory with their programs. */
export async function condaPrograms(lab: Lab, packages: readonly string[], signal?: AbortSignal): Promise<string> {
  const install = async (work: string): Promise<void> => {
    await run('micromamba', ['create', '--yes', '--no-deps', '-c', 'conda-forge', '-p', join(work, 'conda'), ...packages], {
      signal,
    });
  };
  return join(await madeOnce(condaPath(lab, packages), install, signal), 'conda/bin');
}

/** The name of the tool that conda-forge packages need, if it is missing on this machine. */
export const findMissingConda = async (): Promise<string | undefined> =>
  (await hasCommand('micromamba')) ? undefined : 'micromamba';

/** All programs for a cluster of a version, in the versions of the catalogue. */
export async function kit(lab: Lab, version: string, report?: Report, signal?: AbortSignal): Promise<Kit> {
  const kubernetesBinaries = await kubernetesKit(lab, version, report, signal);
  const recipes = recipesFor(version).filter(({ name }) => !kubernetesBinaries.has(name));
  return new Map([...kubernetesBinaries, ...(await buildPrograms(lab, recipes, report, signal))]);
}

/** The Kubernetes binaries of a version. A version from conda-forge also includes conda-forge's Helm. */
export async function kubernetesKit(lab: Lab, version: string, report?: Report, signal?: AbortSignal): Promise<Kit> {
  const packages = condaKubernetes(version);
  if (packages === undefined) return await buildPrograms(lab, [kubernetes(version)], report, signal);
  const directory = await condaPrograms(lab, packages, signal);
  return new Map([...Object.values(kubernetesPrograms).flat(), 'helm'].map((name) => [name, join(directory, name)]));
}

/** The path of a program. @throws if the kit does not have it */
export function programPath(programs: Kit, name: string): string {
  const path = programs.get(name);
  if (path === undefined) throw new Error(`the kit has no ${name}`);
  return path;
}

/** The directory with the sources of a Go module, given as `path@version`. */
export async function downloadModuleSource(module: string, signal?: AbortSignal): Promise<string> {
  const output = await run('go', ['mod', 'download', '-json', module], { cwd: '/', signal });
  return z.object({ Dir: z.string() }).parse(JSON.parse(output)).Dir;
}
