import { expect, test } from 'vitest';
import { buildTestPlan, buildTestSpec } from '../../test/fixtures/site.ts';

const plannedPatches = (version: string) =>
  buildTestPlan({ ...buildTestSpec({ masters: 1 }), kubernetes: { version } })
    .steps.flatMap(({ resources }) => resources)
    .flatMap((one) => (one.kind === 'file' && one.path.includes('kubeproxydaemonset') ? [one.content] : []));

test('kube-proxy gets a CPU request and an early ping from Kubernetes 1.37 on, where kubeadm can patch it', () => {
  expect(plannedPatches('1.37.3')).toEqual([expect.stringMatching(/cpu: 100m.*HTTP2_READ_IDLE_TIMEOUT_SECONDS\s+value: '2'/s)]);
  expect(plannedPatches('1.36.8')).toEqual([]);
});
