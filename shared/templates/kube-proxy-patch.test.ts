import { expect, test } from 'vitest';
import { buildTestPlan, buildTestSpec } from '../../test/fixtures/site.ts';
import { kubeProxyFields } from './kube-proxy-patch.ts';

const plannedPatches = (version: string) =>
  buildTestPlan({ ...buildTestSpec({ masters: 1 }), kubernetes: { version } })
    .steps.flatMap(({ resources }) => resources)
    .flatMap((one) => (one.kind === 'file' && one.path.includes('kubeproxydaemonset') ? [one.content] : []));

test('kube-proxy gets a CPU request and an early ping from Kubernetes 1.37 on, where kubeadm can patch it', () => {
  expect(plannedPatches('1.37.3')).toEqual([expect.stringMatching(/cpu: 100m.*HTTP2_READ_IDLE_TIMEOUT_SECONDS\s+value: '2'/s)]);
  expect(plannedPatches('1.36.8')).toEqual([]);
});

test('an upgrade keeps the resources and the ping that a site has set', () => {
  const spec = { ...buildTestSpec({ masters: 1 }), kubernetes: { version: '1.38.0' } };
  const added = (own: Parameters<typeof kubeProxyFields>[1]) => Object.keys(kubeProxyFields(spec, own));
  expect(added({ resources: { limits: { cpu: 1 } }, env: [{ name: 'NODE_NAME' }] })).toEqual(['env']);
  expect(added({ resources: {}, env: [{ name: 'HTTP2_READ_IDLE_TIMEOUT_SECONDS' }] })).toEqual(['resources']);
});
