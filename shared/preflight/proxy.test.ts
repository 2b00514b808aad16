import { expect, test } from 'vitest';
import { runCheckSummary, runCheckParams, buildTestSite } from '../../test/fixtures/findings.ts';
import { clusterUid } from '../../test/fixtures/site.ts';
import { formatContent } from '../model/content.ts';
import { planSite } from '../operations/planner/plan.ts';
import { proxy } from './proxy.ts';

const systemdProxy = { source: 'systemd', variable: 'HTTPS_PROXY', address: 'proxy.example:3128' } as const;
const loginProxy = { source: 'login', variable: 'all_proxy', address: '' } as const;

test('a proxy on a new host is a warning that says where it is set', () => {
  const facts = { m1: { proxies: [systemdProxy, loginProxy] }, m2: { proxies: [] } };
  expect(runCheckSummary(proxy, { facts })).toEqual(['warning m1 check.proxy']);
  expect(runCheckParams(proxy, { facts })).toMatchObject([{ systemd: ['HTTPS_PROXY=proxy.example:3128'], login: ['all_proxy'] }]);
});

test("an existing node is reported only if its services inherit systemd's proxy", () => {
  const joined = (...more: string[]) => ({ cluster: clusterUid, present: ['/etc/kubernetes/kubelet.conf', ...more] });
  const facts = {
    m1: { ...joined(), proxies: [systemdProxy] },
    m2: { ...joined(), proxies: [loginProxy] },
    m3: { ...joined('/etc/systemd/system/kubelet.service.d/00-barque-no-proxy.conf'), proxies: [systemdProxy] },
  };
  expect(runCheckSummary(proxy, { facts })).toEqual(['warning m1 check.proxy-inherited']);
});

test('the kubelet, containerd and etcd get empty proxy variables from a drop-in that triggers no restart', () => {
  const resources = planSite(buildTestSite({ topology: 'external' }))
    .steps.filter(({ host }) => host === 'm1')
    .flatMap((step) => step.resources);
  const paths = resources.flatMap((one) =>
    one.kind === 'file' && /^Environment=.*\bHTTPS_PROXY= /m.test(formatContent(one.content)) ? [one.path] : [],
  );
  for (const unit of ['kubelet', 'barque-containerd', 'barque-etcd'])
    expect(paths).toContain(`/etc/systemd/system/${unit}.service.d/00-barque-no-proxy.conf`);
  const watched = resources.flatMap((one) => (one.kind === 'service' ? one.watch : []));
  expect(watched.filter((path) => path.includes('no-proxy'))).toEqual([]);
});
