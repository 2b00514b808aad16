import { describe, expect, test } from 'vitest';
import { formatContent } from '../../model/content.ts';
import { etcdEnvironment } from '../../templates/etcd.ts';
import { componentFlags } from '../../templates/kubeadm.ts';
import { sampleCluster } from '../../templates/sample.fixture.ts';
import { yaml } from '../../model/text/yaml.ts';
import { barqueLayout } from '../../model/layout.ts';
import { evaluateBenchmark, type NodeScanData } from './items.ts';
import { parseEtcdEnvFlags, parseManifestFlags, parseKubeletConfiguration } from './read.ts';
import { groupDeviations, deviationReasons } from './scan.ts';

/** A master as kubeadm configures it, with these API server flags. */
function masterWith(flags: readonly string[], mode = 0o600): NodeScanData {
  const command = ['kube-apiserver', '--authorization-mode=Node,RBAC', ...flags];
  const manifest = yaml({ kind: 'Pod', spec: { containers: [{ name: 'kube-apiserver', command }] } });
  const cluster = sampleCluster();
  return {
    host: 'm1',
    master: true,
    etcd: true,
    files: new Map([['/etc/kubernetes/admin.conf', { mode, uid: 0, gid: 0 }]]),
    flags: new Map([
      ['kube-apiserver', parseManifestFlags(manifest) ?? new Map<string, string>()],
      ['etcd', parseEtcdEnvFlags(formatContent(etcdEnvironment(cluster, cluster.first, '3.6.5')))],
    ]),
    kubelet: parseKubeletConfiguration(yaml({ kind: 'KubeletConfiguration', authentication: { anonymous: { enabled: false } } })),
  };
}
const places = { layout: barqueLayout, etcdData: '/var/lib/etcd', cni: '/etc/cni/net.d/10-flannel.conflist' };
const statesOf = (data: NodeScanData) => new Map(evaluateBenchmark(data, places).map(({ id, state }) => [id, state]));

describe('the CIS scan', () => {
  test('evaluates each benchmark item on a node, and omits items without data', () => {
    const states = statesOf(masterWith([]));
    expect(states.get('1.1.13')).toBe('recommended');
    expect(states.get('1.2.7')).toBe('recommended');
    expect(states.get('1.2.15')).toBe('differs');
    expect([states.get('2.2'), states.get('4.2.1')]).toEqual(['recommended', 'recommended']);
    expect(states.has('1.3.2'), 'a component that does not run here').toBe(false);
    expect(statesOf(masterWith([], 0o640)).get('1.1.13')).toBe('differs');
  });

  test('reports fewer deviations on a hardened cluster', () => {
    const differs = (level: 'standard' | 'strict') => {
      const flags = componentFlags(sampleCluster({ hardening: level }), 'apiServer');
      return [...statesOf(masterWith(flags))].flatMap(([id, state]) =>
        state === 'differs' && id.startsWith('1.2.') ? [id] : [],
      );
    };
    const [standard, strict] = [differs('standard'), differs('strict')];
    expect(standard).not.toContain('1.2.15');
    expect(standard).not.toContain('1.2.29');
    expect(standard).toEqual(expect.arrayContaining(['1.2.1', '1.2.16']));
    for (const id of ['1.2.1', '1.2.5', '1.2.16', '1.2.17', '1.2.18', '1.2.19']) expect(strict).not.toContain(id);
  });

  test('lists each deviation once, with its nodes, in the benchmark’s order', () => {
    const items = evaluateBenchmark(masterWith([]), places);
    const found = groupDeviations([...items, ...items.map((item) => ({ ...item, host: 'm2' }))]);
    expect(found.every(({ hosts }) => hosts.join() === 'm1,m2')).toBe(true);
    const ids = found.map(({ id }) => id);
    expect(ids.indexOf('1.2.5')).toBeLessThan(ids.indexOf('1.2.15'));
    expect(Object.keys(deviationReasons).length).toBeGreaterThan(5);
  });

  test.each([
    'failSwapOn: no',
    'failSwapOn: true\nfailSwapOn: false',
    'failSwapOn: false\n---\n',
    'a: &off false\nfailSwapOn: *off',
  ])('reads a configuration that was edited by hand: %j', (text) => {
    expect(parseKubeletConfiguration(`kind: KubeletConfiguration\n${text}`)).toMatchObject({ failSwapOn: false });
  });

  test('rejects text that is not a pod manifest or a KubeletConfiguration', () => {
    for (const text of ['', 'null', '- a', '{', 'kind: Pod', 'spec: {containers: []}']) {
      expect(parseManifestFlags(text)).toBeUndefined();
      expect(parseKubeletConfiguration(text)).toBeUndefined();
    }
  });
});

test('checks etcd on the hosts of its members, and the API server on masters', () => {
  const has = (roles: Partial<NodeScanData>) => ['1.2.23', '2.2'].map((id) => statesOf({ ...masterWith([]), ...roles }).has(id));
  expect([has({ etcd: false }), has({ master: false })]).toEqual([
    [true, false],
    [false, true],
  ]);
});
