import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { defaultVersion } from '../../../shared/catalog/releases.ts';
import { exampleSpec } from '../../../shared/spec/example.ts';
import { main } from '../main.ts';

let dir: string;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-cli-'));
});
afterEach(async () => {
  vi.restoreAllMocks();
  await rm(dir, { recursive: true });
});

/** Runs `barque spec check` on a file with this text; returns its exit code and its output. */
async function check(text: string) {
  const file = join(dir, 'file.yaml');
  await writeFile(file, text);
  const printed: string[] = [];
  for (const stream of [process.stdout, process.stderr])
    vi.spyOn(stream, 'write').mockImplementation((chunk) => printed.push(String(chunk)) > 0);
  const code = await main(['spec', 'check', file, '--lang', 'en'], {});
  vi.restoreAllMocks();
  return { code, text: printed.join('') };
}

const validSpec = exampleSpec('three-masters-one-worker');

test('accepts a valid spec', async () => {
  expect(await check(validSpec)).toMatchObject({ code: 0 });
});

test('only warns about a `merge` override that blocks new clusters, because an existing cluster may use it', async () => {
  const { code, text } = await check(`${validSpec}merge: { kubeadm: { cluster: { imageRepository: hub.corp } } }\n`);
  expect([code, text]).toEqual([0, expect.stringMatching(/warning: .*merge\.kubeadm\.cluster\.imageRepository/s)]);
});

test.each([
  ['\\n', '\n'],
  ['\\r\\n', '\r\n'],
])('reports an error with its line number when lines end in %s', async (_, end) => {
  const lines = validSpec.split('\n');
  const index = lines.findLastIndex((line) => /^[^#]*address: /.test(line));
  const { code, text } = await check(
    lines.with(index, lines[index]?.replace(/address: [\d.]+/, 'address: a_b!') ?? '').join(end),
  );
  expect([code, text]).toEqual([2, expect.stringContaining(`problem: line ${index + 1}: `)]);
});

test("recognises another installer's file and explains how to import its hosts", async () => {
  const { code, text } = await check(
    'all: { children: { kube_control_plane: { hosts: { m1: { ansible_host: 192.0.2.11 } } } } }\n',
  );
  expect(code).toBe(2);
  expect(text).toContain('a kubespray inventory');
  expect(text).toContain('barque spec new FILE');
  expect(text).not.toContain('apiVersion');
});

test.each(['1.19.16', '1.99.1'])('rejects Kubernetes %s, for which no bundle can be built', async (version) => {
  const { code, text } = await check(validSpec.replace(defaultVersion, version));
  expect(code).toBe(2);
  expect(text).toContain('spec.version-unknown');
});

test('accepts Kubernetes 1.29 with a warning, because a hand-built bundle can deploy it', async () => {
  const { code, text } = await check(validSpec.replace(defaultVersion, '1.29.1'));
  expect(code).toBe(0);
  expect(text).toMatch(/^warning: .*spec\.version-unknown/s);
});

test('accepts an end-of-life version with a warning', async () => {
  const { code, text } = await check(validSpec.replace(defaultVersion, '1.34.4'));
  expect(code).toBe(0);
  expect(text).toContain('warning: Kubernetes 1.34.4 is out of upstream support');
});

test('counts etcd members apart from workers, and warns if their number is even', async () => {
  const { code, text } = await check(validSpec.replace('[worker]', '[etcd]').replace('[master]', '[master, etcd]'));
  expect([code, text]).toEqual([0, expect.stringMatching(/An even number.*3 masters, 0 workers, 2 etcd members/s)]);
});
