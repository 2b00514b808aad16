import { expect, test } from 'vitest';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { practiceManifests } from '../bundle/practice/manifests.ts';
import { clusterSpec } from '../spec/cluster-spec.ts';
import { unusedImages } from './unused-images.ts';

const parts = Object.entries(practiceManifests).map(
  ([name, text]) => ({ kind: 'file', name, text, arch: 'any', digest: '', size: 0 }) as const,
);
const unusedWith = (kind: string) =>
  [...unusedImages(clusterSpec.parse({ ...buildTestSpec(), network: { plugin: { kind } } }), parts)].join(' ');

test.each([
  ['flannel', 'calico', 'flannel-io'],
  ['calico', 'flannel', 'calico'],
])('a cluster with %s does not use the images of %s', (kind, unused, used) => {
  expect(unusedWith(kind)).toContain(unused);
  expect(unusedWith(kind)).not.toContain(used);
});
