import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { readSnapshotFacts } from './backup-contents.ts';

test.each([
  ['the highest image', ['own kube-apiserver:v1.9.1 kube-apiserver:v1.29.10\x1a'], '1.29.10', false],
  ['no version above the current one', ['own kube-apiserver:v1.29.1 kube-apiserver:v1.31.0'], '1.30.2', false],
  ['what spans two chunks', ['kube-apiser', 'ver-amd64:v1.28.4 ow', 'n'], '1.28.4', false],
  ['other data', ['/registry/namespaces/kube-system k8s\0 new'], '1.30.2', true],
  ['an encrypted namespace', ['/registry/namespaces/kube-system\x10\n*k8s:enc:aescbc'], '1.30.2', false],
])('the search of a snapshot finds %s', async (_, chunks, kubernetes, hasOtherData) => {
  const snapshot = Readable.from(chunks.map((text) => Buffer.from(text)));
  expect(await readSnapshotFacts(snapshot, '1.30.2', 'own')).toEqual({ kubernetes, hasOtherData });
});
