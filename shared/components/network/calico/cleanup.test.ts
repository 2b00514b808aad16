import { expect, test } from 'vitest';
import { buildTestPlan, buildTestSpec } from '../../../../test/fixtures/site.ts';
import { clusterSpec } from '../../../spec/cluster-spec.ts';
import { networkSchema, resolveNetwork } from '../../chosen.ts';

test.each(['calico', 'canal'])(
  'a host that leaves %s loses Felix’s IP sets and tables after its rules, and no others',
  (kind) => {
    const { hostCleanup } = resolveNetwork(networkSchema.parse({ kind }));
    const removed = (what: string, names: readonly string[]) => {
      const pattern = new RegExp(hostCleanup.find((one) => one.what === what)?.of[0] ?? '^$');
      return names.filter((name) => pattern.test(name));
    };
    const sets = ['cali40this-host', 'cali60masq-ipam-pools', 'cali4t0'];
    expect(removed('ipsets', [...sets, 'california', 'KUBE-CLUSTER-IP'])).toEqual(sets);
    expect(removed('tables', ['arp calico-arp', 'ip6 calico', 'inet firewalld', 'ip my-calico'])).toEqual([
      'arp calico-arp',
      'ip6 calico',
    ]);
    const kinds = hostCleanup.map(({ what }) => what);
    expect(kinds.indexOf('ipsets')).toBeGreaterThan(kinds.lastIndexOf('rules'));
  },
);

test.each([
  ['calico', true],
  ['canal', true],
  ['flannel', false],
])('with %s, the original nf_conntrack_acct is saved: %s', (kind, isSaved) => {
  const { steps } = buildTestPlan(clusterSpec.parse({ ...buildTestSpec(), network: { plugin: { kind } } }));
  const saved = steps.flatMap(({ resources }) => resources.flatMap((one) => (one.kind === 'saved-sysctls' ? one.settings : [])));
  expect(saved.includes('net.netfilter.nf_conntrack_acct')).toBe(isSaved);
});
