import { expect, test } from 'vitest';
import { buildTestRecord } from '../../test/fixtures/cluster.ts';
import { type SiteOverrides, buildTestSite } from '../../test/fixtures/findings.ts';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { clusterSpec } from '../spec/cluster-spec.ts';
import { yaml } from '../model/text/yaml.ts';
import { runChecks } from './run.ts';

const spec = clusterSpec.parse({
  ...buildTestSpec(),
  network: { podSubnet: '172.30.0.0/16', plugin: { kind: 'manifest', file: 'own.yaml', configuration: '10-own.conflist' } },
});

function findings(text: string, change: SiteOverrides = {}): string[] {
  const part = { kind: 'file', name: 'own.yaml', arch: 'any', digest: 'sha256:0', size: 1, text } as const;
  return runChecks(buildTestSite({ spec, bundle: (manifest) => ({ ...manifest, parts: [...manifest.parts, part] }), ...change }))
    .filter(({ problem }) => problem.code === 'check.manifest-pod-subnet')
    .map(({ severity, acceptable }) => (acceptable ? severity : 'refusal'));
}

const metadata = { name: 'own', namespace: 'kube-system' };
const settings = (text: string) => yaml({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { 'net-conf.json': text } });
const flannel = (Network: string) => settings(JSON.stringify({ Network, Backend: { Type: 'vxlan' } }));

test.each([
  ['10.244.0.0/16', ['refusal']],
  ['172.30.0.0/20', ['blocker']],
  ['172.16.0.0/12', ['warning']],
  ['172.30.0.0/16', []],
])("compares Flannel's network %s with the pod subnet 172.30.0.0/16", (network, expected) => {
  expect(findings(flannel(network))).toEqual(expected);
});

test.each([
  ['CALICO_IPV4POOL_CIDR', '192.168.0.0/16', ['blocker']],
  ['IPALLOC_RANGE', '172.16.0.0/12', ['blocker']],
  ['CALICO_IPV4POOL_CIDR', '172.30.128.0/17', []],
])("a CNI's IP pool is blocked unless it lies in the pod subnet: %s=%s", (name, value, expected) => {
  const containers = [{ name: 'agent', image: 'example.com/agent:1', env: [{ name, value }] }];
  const text = yaml({ apiVersion: 'apps/v1', kind: 'DaemonSet', metadata, spec: { template: { spec: { containers } } } });
  expect(findings(text)).toEqual(expected);
});

test.each([settings('{'), settings('null'), flannel('{{ pods }}'), 'a: ['])(
  'a manifest without a readable CIDR is ignored: %j',
  (text) => {
    expect(findings(text)).toEqual([]);
  },
);

test('the CNI manifest is not checked for an existing cluster, because it is not applied again', () => {
  expect(findings(flannel('10.244.0.0/16'), { known: { record: buildTestRecord(spec) } })).toEqual([]);
});
