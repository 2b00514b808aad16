import { expect, test } from 'vitest';
import { buildTestRecord } from '../../../../test/fixtures/cluster.ts';
import { buildFollowScope } from '../../../../test/fixtures/scope.ts';
import { buildAllFacts, buildTestBundle, buildTestSpec, clusterUid } from '../../../../test/fixtures/site.ts';
import { assembleSite } from '../../../cluster/site.ts';
import { yaml } from '../../../model/text/yaml.ts';
import { planSite } from '../../../operations/planner/plan.ts';
import { clusterSpec } from '../../../spec/cluster-spec.ts';
import { addOnChoices } from '../../chosen.ts';
import { pluginRepository, repository } from './objects.ts';

test('an apply of an unchanged spec stores the S3 key, and then tests the store with it', () => {
  const velero = { kind: 'velero', url: 'https://s3.example', bucket: 'b', accessId: 'a' };
  const spec = clusterSpec.parse({ ...buildTestSpec(), applications: [velero] });
  const crds = (addOnChoices.find(({ id }) => id === 'velero')?.manifests ?? []).map(({ url }) => {
    const name = url.replace(/.*\//, '');
    const text = yaml({ apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition', metadata: { name } });
    return { kind: 'file', name, arch: 'any', digest: `sha256:${'0'.repeat(64)}`, size: 1, text } as const;
  });
  const known = { record: buildTestRecord(spec, 'standing'), scope: buildFollowScope() };
  const bundle = buildTestBundle(spec, crds, [`${repository}:v1`, `${pluginRepository}:v1`]);
  const { steps } = planSite(assembleSite(spec, clusterUid, buildAllFacts(spec), bundle, known));
  expect(steps.find(({ id }) => id === 'applications/m1')?.resources).toMatchObject([
    { kind: 'secret', name: 'velero.secret-key' },
    { kind: 'command', unit: 'check-s3-store', dependsOnEarlier: true },
  ]);
});
