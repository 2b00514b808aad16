import { expect, test } from 'vitest';
import { buildObservedHosts, buildTestRecord } from '../../test/fixtures/cluster.ts';
import { buildEvidence } from '../../test/fixtures/health.ts';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { imageFindings, parseNodeImages } from './images.ts';

const spec = buildTestSpec();
const record = buildTestRecord(spec);
const observations = { record, vipHolders: ['m1'], problems: [], skipped: [], backups: [], mounts: new Map() };
const { nodes } = buildEvidence(spec, record, { ...observations, observed: buildObservedHosts(spec, {}) });

function missing(present: string, configured: string) {
  const images = parseNodeImages(present, configured);
  const examined = nodes.slice(0, 1).map((one) => ({ ...one, inspection: { ...one.inspection, images } }));
  return imageFindings(examined, undefined).map(({ problem: { params } }) => params['image'] ?? params['what']);
}

test.each([
  '    image: docker.io/library/nginx:1.29\n',
  '  - image: nginx:1.29 # edited\r\n',
  '    image:   "library/nginx:1.29"\n    image: nginx:1.29',
  "  sandbox = 'nginx:1.29'",
])('without the API, an image is missing unless the node has that tag: %j', (configured) => {
  expect(missing('docker.io/library/nginx:1.29\n', configured)).toEqual([]);
  expect(missing('docker.io/library/nginx:1.29.1\n', configured)).toEqual(['docker.io/library/nginx:1.29']);
});

test('an image without a tag is `latest`', () => {
  expect(missing('docker.io/library/nginx:latest\n', 'image: nginx')).toEqual([]);
});

test.each([`image: nginx:1.29@sha256:${'a'.repeat(64)}`, '# image: nginx:1.29', 'image: >-', 'image: *alias'])(
  'no image is called missing because of %j',
  (configured) => expect(missing('', configured)).toEqual([]),
);

test('a host cannot cause more than 20 findings about its pods', () => {
  expect(missing('', Array.from({ length: 1000 }, (_, tag) => `image: nginx:${tag}`).join('\n'))).toHaveLength(20);
});
