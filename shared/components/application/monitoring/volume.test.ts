import { expect, test } from 'vitest';
import { buildTestRecord } from '../../../../test/fixtures/cluster.ts';
import { buildFollowScope } from '../../../../test/fixtures/scope.ts';
import { buildAllFacts, buildTestBundle, buildTestSpec, clusterUid } from '../../../../test/fixtures/site.ts';
import { withFrozenDefaults } from '../../../cluster/frozen-defaults.ts';
import { assembleSite } from '../../../cluster/site.ts';
import { parseKubernetesObjects } from '../../../model/text/kubernetes-yaml.ts';
import { planSite } from '../../../operations/planner/plan.ts';
import { applicationData } from '../../../preflight/application-data.ts';
import { clusterSpec } from '../../../spec/cluster-spec.ts';
import { parseStorageObjects } from '../existing.ts';
import { prometheusImage } from '../prometheus.ts';

/** Plans `monitoring` for a new cluster, or for one that has these objects. */
function plan(settings: object, existing?: readonly object[], { before = [] as object[], isChanged = true } = {}) {
  const typed = clusterSpec.parse({
    ...buildTestSpec({ workers: 2 }),
    applications: [...before, { kind: 'monitoring', ...settings }],
  });
  const spec = existing ? typed : withFrozenDefaults(typed, undefined);
  const scope = buildFollowScope({ settings: new Set(isChanged ? ['applications'] : []) });
  const bundle = buildTestBundle(
    spec,
    [],
    [`${prometheusImage.repository}:v1`, 'registry.k8s.io/sig-storage/nfs-subdir-external-provisioner:v1'],
  );
  const site = {
    ...assembleSite(
      spec,
      clusterUid,
      buildAllFacts(spec),
      bundle,
      existing && { record: buildTestRecord(isChanged ? { ...spec, applications: [] } : spec, 'deployed'), scope },
    ),
    applicationAnswers: existing && [{ objects: parseStorageObjects(JSON.stringify({ items: existing })), errors: [] }],
  };
  const steps = planSite(site).steps.filter(({ title }) => title === 'applications');
  const objects = steps
    .flatMap(({ resources }) => resources)
    .flatMap((one) => (one.kind === 'manifest' && one.path.includes('monitoring') ? parseKubernetesObjects(one.content) : []));
  const storage = objects.filter(({ kind }) => kind.startsWith('PersistentVolume'));
  const findings = applicationData.run(site).map(({ severity, problem }) => `${severity} ${problem.code}`);
  return { steps, objects, storage, findings };
}
const claim = (name: string, storageClassName: string, annotations = {}) => ({
  kind: 'PersistentVolumeClaim',
  metadata: { name, annotations },
  spec: { storageClassName, resources: { requests: { storage: '10Gi' } } },
});
const deployment = (volume: object) => ({
  kind: 'Deployment',
  metadata: { name: 'monitoring' },
  spec: { template: { spec: { volumes: [volume] } } },
});
const using = (...args: Parameters<typeof claim>) => [
  claim(...args),
  deployment({ persistentVolumeClaim: { claimName: args[0] } }),
];

test('without a default class, a new Prometheus gets a local volume on a worker, whose directory is made first', () => {
  const { steps, objects, storage } = plan({});
  expect(JSON.stringify(objects)).not.toContain('emptyDir');
  expect(storage).toMatchObject([
    {
      spec: {
        local: { path: '/var/lib/barque-monitoring' },
        nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ values: ['w1'] }] }] } },
      },
    },
    { spec: { storageClassName: '', volumeName: 'barque-monitoring-1' } },
  ]);
  expect(steps).toMatchObject([
    { id: 'applications/w1', resources: [{ argv: ['mkdir', '-p', '/var/lib/barque-monitoring'] }] },
    { id: 'applications/m1' },
  ]);
  expect(steps[1]?.needs).toContain('applications/w1');
});

test('it takes the default class of the spec or of the cluster', () => {
  expect(plan({}, undefined, { before: [{ kind: 'nfs', export: '10.0.0.9:/a', default: true }] }).storage).toMatchObject([
    { spec: { storageClassName: 'nfs' } },
  ]);
  const ceph = {
    kind: 'StorageClass',
    metadata: { name: 'ceph', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
  };
  expect(plan({ persistent: true }, [ceph]).storage).toMatchObject([{ spec: { storageClassName: 'ceph' } }]);
});

test('it stays on its node when a default class appears, or another worker comes first', () => {
  const existing = plan({ persistent: true }, using('monitoring-1', '', { 'barque/node': 'w2', 'barque/path': '/data/m' }));
  expect([existing.steps[0]?.id, existing.findings]).toEqual(['applications/w2', []]);
  expect(existing.storage).toMatchObject([{ spec: { local: { path: '/data/m' } } }, { metadata: { name: 'monitoring-1' } }]);
});

test.each([
  ['local-path', 20, false, '10Gi'],
  ['ceph', 5, false, '10Gi'],
  ['ceph', 20, true, '20Gi'],
])('a claim of the class %s is kept for %d GB', (storageClass, gigabytes, allowVolumeExpansion, storage) => {
  const name = `monitoring-${storageClass}-10`;
  const existing = [
    ...using(name, storageClass),
    { kind: 'StorageClass', metadata: { name: storageClass }, allowVolumeExpansion },
  ];
  expect(plan({ storageClass, gigabytes }, existing)).toMatchObject({
    findings: [],
    storage: [{ metadata: { name }, spec: { resources: { requests: { storage } } } }],
  });
});

test.each([{ storageClass: 'other' }, { storageClass: 'ceph', gigabytes: 20 }, { persistent: false }])(
  '%j is refused while Prometheus uses a claim that does not allow it, and accepted once its Deployment is deleted',
  (settings) => {
    expect(plan(settings, using('monitoring-1', 'ceph')).findings).toEqual(['blocker add-on.history-volume']);
    const { findings, storage } = plan(settings, [claim('monitoring-1', 'ceph')]);
    expect([findings, storage.map(({ metadata }) => metadata.name)]).toEqual([
      [],
      'persistent' in settings ? [] : ['monitoring-2'],
    ]);
  },
);

test('a deleted Deployment finds its claim again', () => {
  expect(plan({ persistent: true }, [claim('monitoring-1', 'ceph')]).storage).toMatchObject([
    { metadata: { name: 'monitoring-1' } },
  ]);
});

test('the emptyDir of an earlier release stays, and its end is announced', () => {
  const existing = [deployment({ emptyDir: { sizeLimit: '10Gi' } })];
  expect(plan({}, existing)).toMatchObject({ storage: [], findings: [] });
  for (const settings of [{ persistent: true }, { gigabytes: 20 }])
    expect(plan(settings, existing).findings).toEqual(['warning add-on.history-begins-anew']);
});

test('an apply of an unchanged spec gives Prometheus a new volume only if its node has left', () => {
  const on = (node: string) =>
    plan({ persistent: true }, using('monitoring-1', '', { 'barque/node': node, 'barque/path': '/data/m' }), {
      isChanged: false,
    });
  expect(on('w2')).toMatchObject({ steps: [], findings: [] });
  expect(on('w9')).toMatchObject({
    storage: [{}, { metadata: { name: 'monitoring-2' } }],
    findings: ['warning add-on.history-begins-anew'],
  });
});

test('a change is refused if the cluster does not tell which claim is in use', () => {
  expect(plan({ persistent: true }, [{ unreadable: true }]).findings).toEqual(['blocker manifest.unchecked']);
});
