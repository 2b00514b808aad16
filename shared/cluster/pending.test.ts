import { expect, test } from 'vitest';
import { buildTestRecord } from '../../test/fixtures/cluster.ts';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { pendingChanges, permanentSettings } from './pending.ts';

const spec = buildTestSpec();
const record = buildTestRecord(spec);

test('reports no pending change for the applied spec, or for another SSH user', () => {
  expect(pendingChanges(spec, record)).toEqual([]);
  expect(pendingChanges({ ...spec, access: { ...spec.access, user: 'ops' } }, record)).toEqual([]);
});

test('reports nodes that were added to or deleted from the spec', () => {
  expect(pendingChanges(buildTestSpec({ workers: 2 }), record)).toEqual([
    { kind: 'add-node', node: 'w2', address: '10.1.0.3', roles: ['worker'] },
  ]);
  expect(pendingChanges(buildTestSpec({ workers: 0 }), record)).toEqual([{ kind: 'missing-row', node: 'w1' }]);
});

test('reports a setting’s old and new value, and whether an apply can change it', () => {
  const validity = { ...spec.certificates.validity, leaves: 90 };
  const wanted = {
    ...spec,
    network: { ...spec.network, podSubnet: '10.50.0.0/16' },
    certificates: { ...spec.certificates, validity },
  };
  const byPath = Object.fromEntries(
    pendingChanges(wanted, record).map((change) => ['path' in change ? change.path : '', change] as const),
  );
  expect(byPath).toMatchObject({
    'network.podSubnet': { was: '"10.244.0.0/16"', wanted: '"10.50.0.0/16"', applicable: false },
    'certificates.validity.leaves': { wanted: '90', applicable: true },
  });
});

test('the endpoint, the CNI, the CIDRs and the data directories are immutable', () => {
  expect(Object.fromEntries(permanentSettings(spec).map(({ path, value }) => [path, value]))).toMatchObject({
    'endpoint.address': '"10.0.0.5"',
    'network.plugin.kind': '"flannel"',
    'network.podSubnet': '"10.244.0.0/16"',
    'network.serviceSubnet': '"10.96.0.0/12"',
    'storage.etcd': '"/var/lib/etcd"',
  });
});
