import { expect, test } from 'vitest';
import { planFor, specOf } from '../../test/fixtures/site.ts';

const patchesOf = (version: string) =>
  planFor({ ...specOf({ masters: 1 }), kubernetes: { version } })
    .steps.flatMap(({ resources }) => resources)
    .flatMap((one) => (one.kind === 'file' && one.path.includes('kubeproxydaemonset') ? [one.content] : []));

test('kube-proxy requests processor time, where kubeadm can patch it', () => {
  expect(patchesOf('1.37.3')).toEqual([expect.stringContaining('cpu: 100m')]);
  expect(patchesOf('1.36.8')).toEqual([]);
});
