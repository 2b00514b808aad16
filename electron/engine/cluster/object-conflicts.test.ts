import { describe, expect, test } from 'vitest';
import type { Scope } from '../../../shared/cluster/changes.ts';
import { resolveApplication, applicationSchema } from '../../../shared/components/chosen.ts';
import type { Resource } from '../../../shared/plan/resources/resource.ts';
import { kubeletConfigMap, kubeProxySettings } from '../../../shared/templates/cluster-settings.ts';
import { yaml } from '../../../shared/model/text/yaml.ts';
import { buildTestSite } from '../../../test/fixtures/findings.ts';
import { MemoryNode } from '../resources/memory-node.fixture.ts';
import { findObjectConflicts } from './object-conflicts.ts';

const { signal } = new AbortController();
const site = buildTestSite();
const none = new Set<never>();
const follow: Scope = {
  kind: 'reconcile',
  joining: none,
  startedMembers: none,
  settings: none,
  skippedSteps: none,
  brokenMasters: none,
};

const addOn = (settings: object): readonly Resource[] =>
  resolveApplication(applicationSchema.parse(settings)).resources({ ...site, clusterName: 'prod', kubeletRoot: '/k' });
const manifest = (content: string): Resource => ({ kind: 'manifest', path: '/a.yaml', content });
const nfs = (isDefault: boolean) => addOn({ kind: 'nfs', export: 'nas:/data', default: isDefault });
const classManifest = (apiVersion: string, kind: string, name: string, isDefault: boolean): Resource => {
  const annotations = { [`${kind.toLowerCase()}.kubernetes.io/is-default-class`]: `${isDefault}` };
  return manifest(yaml({ apiVersion, kind, metadata: { name, annotations } }));
};
const localPath = (isDefault: boolean) => classManifest('storage.k8s.io/v1', 'StorageClass', 'local-path', isDefault);

interface FakeObject {
  readonly digest?: string;
  readonly manager?: string;
  readonly isDefault?: boolean;
}

/** Fakes kubectl for a cluster with these objects, keyed by TYPE/NAME. */
const fakeKubectl =
  (objects: Readonly<Record<string, FakeObject>>): MemoryNode['run'] =>
  (argv) => {
    const targets = argv.slice(argv.indexOf('--') + 1);
    const rows = Object.entries(objects).flatMap(([key, { digest = '', manager = 'helm', isDefault = false }]) => {
      const [type = '', name] = key.split('/');
      return targets.includes(key) || targets.includes(type) ? [[type.split('.')[0], '', name, digest, manager, isDefault]] : [];
    });
    return { status: 0, output: [['List', '', '', '', '', ''], ...rows].map((row) => `${row.join('\t')}\n`).join('') };
  };

async function blockers(resources: readonly Resource[], run: MemoryNode['run'], scope: Scope = follow) {
  const node = new MemoryNode();
  node.run = run;
  const diffs = resources.map((resource) => ({ resource, state: 'unsatisfied', detail: [] }) as const);
  const found = await findObjectConflicts({ ...site, scope }, diffs, { nodes: new Map([[site.first.name, node]]) }, signal);
  return found.map(({ problem: { code, params } }) => [code, params['objects'] ?? params['names']]);
}

describe("existing objects with the names of a manifest's objects", () => {
  const [api, storage] = ['APIService.apiregistration.k8s.io/v1beta1.metrics.k8s.io', 'StorageClass.storage.k8s.io/nfs'];
  const addOns = [...addOn({ kind: 'metrics-server' }), ...nfs(false)];

  test('are reported if another manager created them', async () => {
    expect(await blockers(addOns, fakeKubectl({ [api]: {}, [storage]: {} }))).toEqual([
      ['manifest.not-owned', ['APIService/v1beta1.metrics.k8s.io', 'StorageClass/nfs']],
    ]);
  });

  test('may be changed if Barque or its generated shell script applied them', async () => {
    expect(
      await blockers(addOns, fakeKubectl({ [api]: { digest: 'sha256:older' }, [storage]: { manager: 'x barque' } })),
    ).toEqual([]);
  });

  test('may be changed if they are namespaces or kubeadm’s', async () => {
    const settings = [kubeProxySettings(site.spec), kubeletConfigMap(site.spec)].map(manifest);
    const existing = [
      'Namespace/metrics-server',
      'ConfigMap/kube-proxy',
      'DaemonSet.apps/kube-proxy',
      'ConfigMap/kubelet-config',
    ];
    expect(await blockers([...addOns, ...settings], fakeKubectl(Object.fromEntries(existing.map((key) => [key, {}]))))).toEqual(
      [],
    );
  });

  const gateways = ['new.example', 'old.example'].map((group) =>
    manifest(yaml({ apiVersion: `${group}/v1`, kind: 'Gateway', metadata: { name: 'a' } })),
  );
  const noType = 'error: the server doesn\'t have a resource type "Gateway"\n';

  test('are found even if other kinds in the query are not defined yet', async () => {
    const others = fakeKubectl({ 'Gateway.old.example/a': {}, [storage]: {} });
    const run: MemoryNode['run'] = (argv) =>
      argv.includes('Gateway.new.example/a') ? { status: 1, errors: noType } : others(argv);
    expect(await blockers([...gateways, ...nfs(false)], run)).toEqual([
      ['manifest.not-owned', ['Gateway/a', 'StorageClass/nfs']],
    ]);
  });

  test.each([
    'The connection to the server 10.0.0.10:6443 was refused',
    `couldn't get current server API group list: timeout\n${noType}`,
    `couldn't get resource list for old.example/v1: timeout\n${noType}`,
  ])('block the run if the query for them fails with %j', async (errors) => {
    expect(await blockers(gateways, () => ({ status: 1, errors }))).toEqual([['manifest.unchecked', undefined]]);
  });
});

describe('a default StorageClass or IngressClass', () => {
  const ceph = { 'StorageClass.storage.k8s.io/ceph': { isDefault: true } };
  const own = { 'StorageClass.storage.k8s.io/local-path': { digest: 'sha256:older', isDefault: true } };

  test('is refused if another default exists', async () => {
    expect(await blockers([localPath(true)], fakeKubectl(ceph))).toEqual([['manifest.second-default', ['ceph', 'local-path']]]);
    expect(await blockers(nfs(true), fakeKubectl(own))).toEqual([['manifest.second-default', ['local-path', 'nfs']]]);
    const ingress = classManifest('networking.k8s.io/v1', 'IngressClass', 'mine', true);
    expect(await blockers([ingress], fakeKubectl({ 'IngressClass.networking.k8s.io/nginx': { isDefault: true } }))).toEqual([
      ['manifest.second-default', ['nginx', 'mine']],
    ]);
    expect(await blockers([localPath(false)], fakeKubectl(ceph))).toEqual([]);
  });

  test('may stay the default, and may move from one add-on to another', async () => {
    expect(await blockers([localPath(true)], fakeKubectl({ ...ceph, ...own }))).toEqual([]);
    expect(await blockers([...nfs(true), localPath(false)], fakeKubectl(own))).toEqual([]);
  });

  test('must be unique among the add-ons of a new cluster, without querying the cluster', async () => {
    expect(await blockers([localPath(true), ...nfs(true)], () => expect.unreachable(), site.scope)).toEqual([
      ['manifest.second-default', ['local-path', 'nfs']],
    ]);
  });
});
