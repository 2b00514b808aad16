import assert from 'node:assert/strict';
import { cp, mkdir, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { z } from 'zod';
import { bundleManifest } from '../../../../shared/model/bundle.ts';
import { run } from '../../command.ts';
import { program } from '../barque.ts';
import type { Stage } from '../stage.ts';
import { build, buildArguments, startBuild } from './build.ts';
import type { Internet } from './internet.ts';

/**
 * Builds a bundle with packages from ISO images that are unsigned like the DVDs of distributions. Its packages must be the same
 * as those from the repositories.
 */
export async function checkBuildFromDvds(stage: Stage, directory: string, internet: Internet, site: string): Promise<void> {
  const { step, check, signal } = stage;
  const isos = await step('create an ISO image for each of the two systems', () => createDvds(directory, signal));
  const sums = join(directory, 'SHA256SUMS');
  await writeFile(sums, await run('sha256sum', Object.values(isos), { signal }));
  const out = join(directory, 'dvd.barque');
  const buildArgs = [
    ...buildArguments,
    ...without(internet.sourceArgs('cache'), ['--repository', '--repository-keys']),
    ...Object.entries(isos).flatMap(([system, iso]) => ['--repository', `${system}=${iso}`]),
    ...['-o', out],
  ];
  await check('unsigned ISO images are refused without their checksums', async () => {
    const { status, stderr } = await startBuild(buildArgs).ended;
    assert.ok(status === 2 && stderr.includes('build.iso-unproven'), stderr);
  });
  await step('a build from the ISO images has the same packages', async () => {
    const fromRepositories = await listPackages(site);
    // packages in the cache would not be read from the image
    for (const { digest } of fromRepositories) await rm(join(directory, 'cache', 'sha256', digest.slice('sha256:'.length)));
    await build(stage, [...buildArgs, '--iso-sha256', sums]);
    const fromDvds = await listPackages(out);
    assert.deepEqual(
      fromDvds.map(({ digest }) => digest),
      fromRepositories.map(({ digest }) => digest),
    );
    for (const { os, source } of fromDvds) assert.ok(source?.startsWith(`iso:///${basename(isos[os] ?? '')}/`), source);
    await rm(out);
  });
}

/** The repositories in the form of DVDs, without their signatures. */
async function createDvds(directory: string, signal: AbortSignal): Promise<Readonly<Record<string, string>>> {
  const [debian, rocky] = [join(directory, 'debian-dvd'), join(directory, 'rocky-dvd')];
  await cp(join(directory, 'web', 'debian'), debian, { recursive: true });
  await rm(join(debian, 'dists', 'stable', 'InRelease'));
  await cp(join(directory, 'Release'), join(debian, 'dists', 'stable', 'Release'));
  await mkdir(rocky);
  await cp(join(directory, 'web', 'rpm'), join(rocky, 'BaseOS'), { recursive: true });
  await rm(join(rocky, 'BaseOS', 'repodata', 'repomd.xml.asc'));
  for (const tree of [debian, rocky]) await run('xorrisofs', ['-quiet', '-r', '-J', '-o', `${tree}.iso`, tree], { signal });
  return { debian12: `${debian}.iso`, rocky9: `${rocky}.iso` };
}

/** The arguments without these options and their values. */
const without = (args: readonly string[], options: readonly string[]): string[] =>
  args.filter((arg, i) => !options.includes(arg) && !options.includes(args[i - 1] ?? ''));

async function listPackages(bundle: string) {
  const listed = await run(process.execPath, [program, 'bundle', 'inspect', bundle, '--json']);
  const { parts } = z.object({ parts: bundleManifest.shape.parts }).parse(JSON.parse(listed));
  return parts.flatMap((part) => (part.kind === 'os-package' ? [part] : []));
}
