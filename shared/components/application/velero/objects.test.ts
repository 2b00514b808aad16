import { load } from 'js-yaml';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { buildTestRecord } from '../../../../test/fixtures/cluster.ts';
import { buildFollowScope } from '../../../../test/fixtures/scope.ts';
import { buildAllFacts, buildTestBundle, buildTestSpec, clusterUid } from '../../../../test/fixtures/site.ts';
import { compareDebian } from '../../../bundle/packages/versions.ts';
import { tags } from '../../../catalog/releases.ts';
import { assembleSite } from '../../../cluster/site.ts';
import { parseKubernetesObjects } from '../../../model/text/kubernetes-yaml.ts';
import { yaml } from '../../../model/text/yaml.ts';
import { planSite } from '../../../operations/planner/plan.ts';
import { clusterSpec } from '../../../spec/cluster-spec.ts';
import { addOnChoices, applicationSchema, listApplicationSecrets, resolveApplication } from '../../chosen.ts';
import { pluginRepository, repository } from './names.ts';

const velero = { kind: 'velero', url: 'https://s3.example', bucket: 'b', accessId: 'a' };
const crds = (addOnChoices.find(({ id }) => id === 'velero')?.manifests ?? []).map(({ url }) => {
  const name = url.replace(/.*\//, '');
  const text = yaml({ apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition', metadata: { name } });
  return { kind: 'file', name, arch: 'any', digest: `sha256:${'0'.repeat(64)}`, size: 1, text } as const;
});

test('an apply of an unchanged spec stores the repository’s password, and tries the S3 key before it replaces the one in use', () => {
  const spec = clusterSpec.parse({ ...buildTestSpec(), applications: [velero] });
  const known = { record: buildTestRecord(spec, 'deployed'), scope: buildFollowScope() };
  const bundle = buildTestBundle(spec, crds, [`${repository}:v1`, `${pluginRepository}:v1`]);
  const { steps } = planSite(assembleSite(spec, clusterUid, buildAllFacts(spec), bundle, known));
  expect(steps.find(({ id }) => id === 'applications/m1')?.resources).toMatchObject([
    { kind: 'secret', name: 'velero-repo-credentials', key: 'repository-password', content: [{ secret: 'pki.velero.password' }] },
    { kind: 'secret', name: 'trial.secret-key' },
    { kind: 'command', unit: 'check-s3-store', dependsOnEarlier: true },
    { kind: 'secret', name: 'velero.secret-key' },
  ]);
});

test('a second cluster asks for the password of the first, and reads its backups without writing there', () => {
  const settings = { ...velero, restoreFrom: 'first' };
  expect(listApplicationSecrets(settings).map(({ name }) => name)).toContain('velero.repository-password');
  const context = { bundle: buildTestBundle(buildTestSpec(), crds), clusterName: 'second', kubeletRoot: '/k' };
  const last = resolveApplication(applicationSchema.parse(settings)).resources(context).at(-1);
  expect(parseKubernetesObjects(last?.kind === 'manifest' ? last.content : '')).toMatchObject([
    { spec: { default: true, objectStorage: { prefix: 'second' } } },
    { spec: { accessMode: 'ReadOnly', objectStorage: { prefix: 'first' } } },
    { kind: 'Schedule' },
  ]);
});

const objectsOf = (settings: object) =>
  resolveApplication(applicationSchema.parse(settings))
    .resources({ bundle: buildTestBundle(buildTestSpec(), crds), clusterName: 'prod', kubeletRoot: '/k' })
    .flatMap((one) => (one.kind === 'manifest' ? parseKubernetesObjects(one.content) : []));

test('the init container of a restored pod can enter any volume, also under `runAsNonRoot`', () => {
  const config = objectsOf(velero).find(({ kind }) => kind === 'ConfigMap');
  expect(config).toMatchObject({
    metadata: { labels: { 'velero.io/plugin-config': '', 'velero.io/pod-volume-restore': 'RestoreItemAction' } },
  });
  expect(load(z.object({ data: z.object({ secCtx: z.string() }) }).parse(config).data.secCtx)).toMatchObject({
    runAsUser: 0,
    runAsNonRoot: false,
    capabilities: { drop: ['ALL'], add: ['DAC_OVERRIDE'] },
  });
});

test.each([
  ['https://oss-cn-beijing-internal.aliyuncs.com/', 'false'],
  ['https://aliyuncs.com.example', 'true'],
  ['http://10.0.0.9:9000', 'true'],
])('for %s, s3ForcePathStyle is %s', (url, s3ForcePathStyle) => {
  expect(objectsOf({ ...velero, url }).at(-2)).toMatchObject({ spec: { config: { s3ForcePathStyle } } });
});

test('no upload has a trailing checksum, which the plugin leaves out of multipart uploads from 1.14.5 on', () => {
  expect(objectsOf(velero).at(-2)).toMatchObject({ spec: { config: { checksumAlgorithm: '' } } });
  expect(compareDebian(tags.veleroS3.slice(1), '1.14.5')).toBeGreaterThanOrEqual(0);
});
