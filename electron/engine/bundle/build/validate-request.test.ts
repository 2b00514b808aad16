import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { bundleRequest } from '../../../../shared/contract/bundle-builds.ts';
import { build } from '../../../cli/commands/bundle-build.ts';
import { type BundleArguments, bundleArguments } from '../../../cli/commands/bundle-arguments.ts';
import type { Console } from '../../../cli/console.ts';
import { prepareBuild } from '../../use-cases/build-bundle.ts';
import { validateRequest } from './validate-request.ts';

const unused = (): never => {
  throw new Error('the build has begun');
};
const console: Console = {
  language: 'en',
  interactive: false,
  print: unused,
  note: unused,
  problems: unused,
  warnings: unused,
  confirm: unused,
  secret: unused,
  line: unused,
  lines: unused,
};

async function folder(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), 'barque-order-'));
  onTestFinished(() => rm(path, { recursive: true }));
  return path;
}

// aborted, so that a build that is not refused downloads nothing either
const onCommandLine = (dir: string, args: Partial<BundleArguments>) =>
  build(
    bundleArguments.parse({ out: join(dir, 'site.barque'), cache: join(dir, 'cache'), ...args }),
    console,
    AbortSignal.abort(),
  );

test.each([
  ['calico', [], ['check.network-version']],
  ['canal', ['gateway'], ['check.network-version', 'check.application-version']],
  ['flannel', ['metallb', 'metrics-server'], ['check.application-version']],
])('Kubernetes 1.30 with %s and %j is refused on the command line and in the UI', async (network, addOns, codes) => {
  const dir = await folder();
  const refusal = { problems: codes.map((code) => ({ code })) };
  await expect(onCommandLine(dir, { kubernetes: 'v1.30', network, 'add-on': addOns })).rejects.toMatchObject(refusal);
  expect(await readdir(dir)).toEqual([]);
  const empty = { images: [], charts: [], files: [], packages: [], systems: [], mirrors: [] };
  const request = bundleRequest.parse({
    ...empty,
    kubernetes: '1.30.14',
    network,
    addOns,
    registry: false,
    archs: ['amd64'],
    out: dir,
  });
  await expect(prepareBuild({ ...request, logins: undefined })).rejects.toMatchObject(refusal);
});

test('refuses a CNI that the kernel of an inventory host does not support', async () => {
  const dir = await folder();
  const hosts = [{ name: 'm1', arch: 'amd64', os: { id: 'centos', version: '7' }, kernel: '3.10.0-1160.el7', cgroup: 'v1' }];
  const file = join(dir, 'inventory.json');
  await writeFile(file, JSON.stringify({ schema: 'barque-inventory/v1', kubernetes: '1.31.14', network: 'calico', hosts }));
  await expect(onCommandLine(dir, { for: file })).rejects.toMatchObject({
    problems: [{ code: 'check.network-kernel', host: 'm1' }],
  });
});

test('accepts a request with a compatible version, or without a CNI', () => {
  expect(() => validateRequest({ kubernetes: '1.31', network: 'calico', addOns: ['gateway', 'metrics-server'] })).not.toThrow();
  expect(() => validateRequest({ kubernetes: '1.30', network: 'calico', addOns: ['metallb'], alone: true })).not.toThrow();
});
