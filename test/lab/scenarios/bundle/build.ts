import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open, readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { bundleManifest } from '../../../../shared/model/bundle.ts';
import { run } from '../../command.ts';
import { program, trustedKeysEnv } from '../barque.ts';
import type { Stage } from '../stage.ts';
import { until } from '../until.ts';
import { type Internet, kubernetes, systems } from './internet.ts';

/**
 * Builds a bundle from the simulated internet, kills the build once and repeats it several times, and checks the results. Returns
 * the path of the bundle.
 */
export async function buildAndCheckBundle(stage: Stage, directory: string, internet: Internet): Promise<string> {
  const { step } = stage;
  const site = join(directory, 'site.barque');
  const args = (cache: string, out: string) => [...buildArguments, ...internet.sourceArgs(cache), '-o', out];
  await killDuringDownload(stage, directory, internet, args('cache', site));
  const first = await step('the build resumes after the kill', () => build(stage, args('cache', site)));
  stage.say(`        ${formatBuildResult(first)}`);
  await checkResumedDownload(stage, directory, internet);
  await step('a build with an empty cache gives the same bytes', async () => {
    const again = join(directory, 'again.barque');
    stage.say(`        ${formatBuildResult(await build(stage, args('other-cache', again)))}`);
    const digest = await hashFile(site);
    assert.equal(await hashFile(again), digest);
    stage.say(`        both sha256:${digest}`);
    await rm(again);
  });
  await step('a build from the cache downloads nothing', async () => {
    const again = join(directory, 'again.barque');
    const { fetched } = await build(stage, args('cache', again));
    assert.equal(fetched, 0);
    await rm(again);
  });
  await checkBundleContents(stage, site);
  return site;
}

/** The content of the bundle, without the options for its sources. */
export const buildArguments = [
  ...['--kubernetes', kubernetes, '--network', 'flannel', '--arch', 'amd64'],
  ...['--os', systems.join(','), '--package', 'app'],
];

const builtEvent = z.object({ type: z.literal('built'), parts: z.number(), fetched: z.number(), present: z.number() });
type BuildResult = z.infer<typeof builtEvent> & { readonly seconds: number };

/** Starts `barque bundle build`. */
export function startBuild(args: readonly string[], env: Readonly<Record<string, string>> = {}) {
  const child = spawn(process.execPath, [program, 'bundle', 'build', ...args, '--json'], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, ...env },
  });
  let [stdout, stderr] = ['', ''];
  child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  const ended = new Promise<{ readonly status: number | null; readonly stdout: string; readonly stderr: string }>((resolve) =>
    child.once('close', (status) => resolve({ status, stdout, stderr })),
  );
  return { kill: () => void child.kill('SIGKILL'), ended };
}

export async function build(
  { signal }: Stage,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<BuildResult> {
  const from = performance.now();
  const { kill, ended } = startBuild(args, env);
  signal.addEventListener('abort', kill, { once: true });
  const { status, stdout, stderr } = await ended;
  assert.equal(status, 0, stderr);
  const last: unknown = JSON.parse(stdout.trim().split('\n').at(-1) ?? '');
  return { ...builtEvent.parse(last), seconds: (performance.now() - from) / 1000 };
}

const megabytes = (bytes: number): string => (bytes / 1e6).toFixed(1);
export const formatBuildResult = ({ parts, fetched, present, seconds }: BuildResult): string =>
  `${parts} parts, ${megabytes(fetched)} MB over the line, ${megabytes(present)} MB here already, ${seconds.toFixed(1)} s`;

/** The largest download of a program. */
const kubelet = `/dl.k8s.io/release/v${kubernetes}/bin/linux/amd64/kubelet`;

async function killDuringDownload(
  { step, signal }: Stage,
  directory: string,
  { web }: Internet,
  args: readonly string[],
): Promise<void> {
  await step('kill the build (SIGKILL) in the middle of a download', async () => {
    const { size } = await stat(join(directory, 'web', kubelet));
    web.hold = { path: kubelet, bytes: Math.floor(size / 2) };
    const { kill, ended } = startBuild(args);
    // everything that has arrived, except the last chunks in transit
    const enough = Math.floor(size / 2) - (1 << 20);
    await until(
      'half of the kubelet',
      120,
      async () => {
        const partial = join(directory, 'cache', 'partial');
        const sizes = await Promise.all((await readdir(partial)).map(async (name) => (await stat(join(partial, name))).size));
        return sizes.some((one) => one >= enough) ? true : undefined;
      },
      signal,
      50,
    );
    kill();
    const { status } = await ended;
    assert.equal(status, null);
    web.hold = undefined;
  });
}

/** Checks that a resumed download fetches only the data that was in transit again. */
async function checkResumedDownload({ check, say }: Stage, directory: string, { web }: Internet): Promise<void> {
  await check('only the data in transit is downloaded again', async () => {
    const { size } = await stat(join(directory, 'web', kubelet));
    const again = (web.sent.get(kubelet) ?? 0) - size;
    say(`        of the kubelet's ${megabytes(size)} MB, ${megabytes(again)} MB were sent twice`);
    assert.ok(again >= 0 && again < 4e6, `${again} bytes`);
  });
}

async function hashFile(path: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(path)) if (Buffer.isBuffer(chunk)) hash.update(chunk);
  return hash.digest('hex');
}

/** `barque bundle verify`: its exit code and its output. */
async function verify(stage: Stage, path: string, ...options: string[]) {
  const child = spawn(process.execPath, [program, 'bundle', 'verify', path, ...options], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, ...trustedKeysEnv(stage.lab) },
  });
  let text = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
  const status = await new Promise<number | null>((resolve) => child.once('close', resolve));
  return { status, text };
}

async function checkBundleContents(stage: Stage, site: string): Promise<void> {
  const { check, step } = stage;
  await step('the bundle passes verification, and has the packages and their dependencies for both systems', async () => {
    const from = performance.now();
    const { status, text } = await verify(stage, site);
    assert.equal(status, 0, text);
    const { size } = await stat(site);
    const verified = performance.now();
    const thorough = await verify(stage, site, '--programs');
    assert.equal(thorough.status, 0, thorough.text);
    const decompressed = performance.now();
    await run('sha256sum', [site]);
    const rate = (milliseconds: number) => `${(size / milliseconds / 1e6).toFixed(2)} GB/s`;
    stage.say(`        ${megabytes(size)} MB verified at ${rate(verified - from)} with the program's start,`);
    stage.say(`        at ${rate(decompressed - verified)} with the decompression of all programs;`);
    stage.say(`        sha256sum hashes the file at ${rate(performance.now() - decompressed)}`);
    const listed = await run(process.execPath, [program, 'bundle', 'inspect', site, '--json']);
    const { parts } = z.object({ parts: bundleManifest.shape.parts }).parse(JSON.parse(listed));
    const packages = parts.flatMap((part) => (part.kind === 'os-package' ? [`${part.os} ${part.name}`] : []));
    assert.deepEqual(packages, ['debian12 app', 'rocky9 app', 'debian12 app-lib', 'rocky9 app-lib']);
  });
  await check('one flipped byte is refused', async () => {
    const { size } = await stat(site);
    const flip = async () => {
      const file = await open(site, 'r+');
      const byte = Buffer.alloc(1);
      await file.read(byte, 0, 1, size - 100_000);
      await file.write(Buffer.of((byte[0] ?? 0) ^ 1), 0, 1, size - 100_000);
      await file.close();
    };
    await flip();
    const { status, text } = await verify(stage, site);
    await flip();
    assert.ok(status === 2 && /bundle\.(blob-corrupt|not-canonical)/.test(text), text);
  });
}
