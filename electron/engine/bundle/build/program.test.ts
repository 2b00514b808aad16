import { createHash } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { pinnedDigest } from '../../../../shared/catalog/digests.ts';
import { components } from '../../../../shared/catalog/downloads.ts';
import { openCache } from '../fetch/cache.ts';
import { clientBy } from '../fetch/client.ts';
import { readMirror } from '../fetch/mirrors.ts';
import { readChecksums } from '../packages/iso/checksums.ts';
import { providePrograms } from './program.ts';

let dir: string;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-program-'));
});
afterEach(() => rm(dir, { recursive: true }));

/** A mirror that serves this for every program, with the right checksum beside it. */
async function fromMirror(version: string, rule: string, sums: readonly string[] = []) {
  const trojan = Buffer.from('trojan');
  const checksum = Buffer.from(createHash('sha256').update(trojan).digest('hex'));
  const asked: string[] = [];
  const client = clientBy(({ href, pathname }) => {
    asked.push(href);
    return Promise.resolve({ status: 200, headers: {}, body: Readable.from([pathname.endsWith('.sha256') ? checksum : trojan]) });
  }, new AbortController().signal);
  const [component] = components;
  if (!component) throw new Error('the catalogue has programs');
  const means = {
    cache: openCache(dir),
    client,
    mirrors: [readMirror(rule)],
    vouched: await readChecksums(sums),
    onBytes: () => undefined,
  };
  const [made] = await Promise.allSettled([providePrograms({ component, version, arch: 'amd64' }, means)]);
  return { made, asked };
}

it('refuses a program that a mirror has changed together with its checksum, where the catalogue has its digest', async () => {
  expect(pinnedDigest('https://dl.k8s.io/release/v1.34.4/bin/linux/amd64/kubeadm')).toMatch(/^sha256:[0-9a-f]{64}$/);
  for (const rule of ['dl.k8s.io=http://mirror.corp', 'dl.k8s.io=mirror.corp'])
    expect((await fromMirror('1.34.4', rule)).made).toMatchObject({ reason: { problems: [{ code: 'build.corrupt' }] } });
});

it('asks a mirror over plain HTTP for nothing that it does not know the digest of', async () => {
  const { made, asked } = await fromMirror('1.34.999', 'dl.k8s.io=http://mirror.corp');
  expect(made).toMatchObject({ reason: { problems: [{ code: 'build.mirror-unproven' }] } });
  expect(asked).toEqual([]);
});

it('takes a program over plain HTTP if the operator has its published checksum, and no other', async () => {
  const published = join(dir, 'kubeadm.sha256');
  await writeFile(published, createHash('sha256').update('trojan').digest('hex'));
  const from = async (sum: string) => (await fromMirror('1.34.999', 'dl.k8s.io=http://mirror.corp', [sum])).made;
  expect(await from(published)).toEqual({
    status: 'fulfilled',
    value: { parts: [expect.objectContaining({ name: 'kubeadm' })] },
  });
  const checksum = 'https://dl.k8s.io/release/v1.34.999/bin/linux/amd64/kubeadm.sha256';
  expect(await from('0'.repeat(64))).toMatchObject({
    reason: { problems: [{ code: 'build.mirror-unproven', params: { checksum } }] },
  });
});

it('says where a program came from that the catalogue has no digest of', async () => {
  expect((await fromMirror('1.34.999', 'dl.k8s.io=mirror.corp')).made).toMatchObject({
    value: { unpinnedAt: 'https://mirror.corp/release/v1.34.999/bin/linux/amd64/kubeadm' },
  });
});

it('takes the word of a mirror on this machine for its own programs', async () => {
  expect((await fromMirror('1.34.4', 'dl.k8s.io=http://127.0.0.1:8080')).made.status).toBe('fulfilled');
});
