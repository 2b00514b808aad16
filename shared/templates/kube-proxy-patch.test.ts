import { expect, test } from 'vitest';
import { buildTestPlan, buildTestSpec } from '../../test/fixtures/site.ts';

const plannedPatches = (version: string) =>
  buildTestPlan({ ...buildTestSpec({ masters: 1 }), kubernetes: { version } })
    .steps.flatMap(({ resources }) => resources)
    .flatMap((one) => (one.kind === 'file' && one.path.includes('kubeproxydaemonset') ? [one.content] : []));

test('kube-proxy gets a CPU request from Kubernetes 1.37 on, where kubeadm can patch it', () => {
  expect(plannedPatches('1.37.3')).toEqual([expect.stringContaining('cpu: 100m')]);
  expect(plannedPatches('1.36.8')).toEqual([]);
});
