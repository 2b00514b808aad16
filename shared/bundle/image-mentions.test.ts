import { expect, test } from 'vitest';
import { findAlwaysPullObjects, findKindsWithImageFields, findImageMentions } from './image-mentions.ts';

const findImages = (fields: object, kind = 'Thing', known: readonly string[] = []) =>
  findImageMentions([{ apiVersion: 'example.com/v1', kind, metadata: { name: 'main' }, ...fields }], known);
const engine = 'docker.io/disks/engine:edge';

test.each<[string, object, readonly string[]]>([
  ['the argument after a flag', { command: ['run', '--engine-image', 'disks/engine:edge'] }, [engine]],
  ['the value of a flag', { args: ['--reloader=quay.io/disks/reloader:2'] }, ['quay.io/disks/reloader:2']],
  ['a command line', { args: ['exec run --helper-image "busybox:1.37" --listen a:80'] }, ['docker.io/library/busybox:1.37']],
  ['a variable', { env: [{ name: 'RELATED_IMAGE_ENGINE', value: 'disks/engine:edge' }] }, [engine]],
  [
    'a table in a variable',
    { env: [{ name: 'DB_IMAGES', value: '1=a/db:1\n2=a/db:2' }] },
    ['docker.io/a/db:1', 'docker.io/a/db:2'],
  ],
  ['a custom resource', { spec: { imageName: '10.0.0.9:5000/db:17' } }, ['10.0.0.9:5000/db:17']],
  ['YAML in a ConfigMap', { data: { 'pod.yaml': '# image: old/one:1\n- image: disks/engine:edge\n' } }, [engine]],
  ['JSON in a ConfigMap', { data: { config: '{"port":"a:1","engineImage":"disks/engine:edge"}' } }, [engine]],
  ['a map of images', { images: { engine: 'disks/engine:edge' } }, [engine]],
  ['repository, image and version', { driver: { repository: 'disks', image: 'engine', version: 'edge' } }, [engine]],
  ['repository and tag', { image: { registry: 'docker.io', repository: 'disks/engine', tag: 'edge' } }, [engine]],
  [
    'the default of a schema',
    { properties: { image: { default: 'disks/engine:edge', description: 'quay.io/a/b:1' } } },
    [engine],
  ],
])('finds a likely image in %s', (_, fields, images) => {
  expect(findImages(fields)).toEqual(images.map((image) => ({ image, object: 'Thing main', isLikely: true })));
});

test.each([
  [{ data: { backup: 'shop/backup:v2' } }, 'docker.io/shop/backup:v2'],
  [{ spec: { baseImage: 'quay.io/shop/db' } }, 'quay.io/shop/db'],
  [{ spec: { image: 'busybox' } }, 'busybox'],
])('finds only a possible, not a likely, image name in %j', (fields, image) => {
  expect(findImages(fields)).toMatchObject([{ image, isLikely: false }]);
});

test.each([
  'https://quay.io/a/b:1',
  '--listen=0.0.0.0:8080',
  'redis:6379',
  'db.shop.svc:5432/orders',
  'system:serviceaccount:a:b',
  'node-role.kubernetes.io/master:NoSchedule',
  'registry.example.com/role:NoSchedule',
  'unix:///csi/csi.sock',
  'node:cpu:rate5m',
  '--image-pull-policy=Always',
  '--image-registry=quay.io/shop',
])('does not mistake %s for an image', (text) => {
  expect(findImages({ args: [text] })).toEqual([]);
});

test('the search for image names skips known pod images and Secrets, and records a digest', () => {
  expect(findImages({ image: 'disks/engine:edge' }, 'Thing', [engine])).toEqual([]);
  expect(findImages({ stringData: { image: 'disks/engine:edge' } }, 'Secret')).toEqual([]);
  const withDigest = `disks/engine:edge@sha256:${'a'.repeat(64)}`;
  expect(findImages({ args: [withDigest] })).toMatchObject([{ image: engine, isLikely: true, withDigest }]);
});

const object = (apiVersion: string, kind: string, fields: object) => ({
  apiVersion,
  kind,
  metadata: { name: 'main' },
  ...fields,
});
const customResource = (spec: object) => object('example.com/v1', 'Thing', { spec });
function crd(properties: object) {
  const versions = [{ name: 'v0' }, { name: 'v1', schema: { openAPIV3Schema: { properties: { spec: { properties } } } } }];
  return object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', { spec: { names: { kind: 'Thing' }, versions } });
}

test.each([
  ['a definition with a repository of images', crd({ imageRepository: { type: 'string' } }), ['Thing']],
  ['a definition with an image further down', crd({ backup: { properties: { image: {} } } }), ['Thing']],
  ['a resource with a registry', customResource({ local_registry: '' }), ['Thing']],
  ['a definition that only describes an image', crd({ size: { description: 'of the image' } }), []],
  ['a resource that names its image', customResource({ image: 'disks/engine:edge' }), []],
  ['a built-in object', object('apps/v1', 'Deployment', { spec: { imagePullSecrets: [] } }), []],
])('lists the custom resource kinds that have image fields, given %s', (_, manifest, kinds) => {
  expect(findKindsWithImageFields([manifest])).toEqual(kinds);
});

test.each([
  ['a resource', customResource({ agents: [{ image: { pullPolicy: 'Always' } }] }), ['Thing main']],
  ['the default of a definition', crd({ imagePullPolicy: { default: 'Always' } }), ['CustomResourceDefinition main']],
  ['a template', object('v1', 'ConfigMap', { data: { pod: 'a: b\n  imagePullPolicy: Always\n' } }), ['ConfigMap main']],
  ['an enum that only allows it', crd({ imagePullPolicy: { enum: ['Always', 'Never'] } }), []],
  ['another policy', customResource({ restartPolicy: 'Always', imagePullPolicy: 'IfNotPresent' }), []],
])('decides whether pods always pull their images, given %s', (_, manifest, objects) => {
  expect(findAlwaysPullObjects([manifest])).toEqual(objects);
});
