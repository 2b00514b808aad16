import { expect, test } from 'vitest';
import { sampleCluster } from '../../templates/sample.fixture.ts';
import { kubeletHealthProbe } from './kubelet.ts';
import { barqueLayout } from '../../model/layout.ts';

const probedUrl = (kubelet: Record<string, string | number>) => {
  const { argv } = kubeletHealthProbe(sampleCluster({ merge: { kubeadm: { kubelet } } }).spec, barqueLayout) ?? {};
  return argv?.[argv.indexOf('--server') + 1];
};

test("probes the kubelet's healthz at the configured address, and not at all if healthzPort is 0", () => {
  expect(probedUrl({})).toBe('http://127.0.0.1:10248');
  expect(probedUrl({ healthzPort: 10348, healthzBindAddress: '10.0.0.11' })).toBe('http://10.0.0.11:10348');
  expect(probedUrl({ healthzBindAddress: '0.0.0.0' })).toBe('http://127.0.0.1:10248');
  expect(probedUrl({ healthzPort: 0 })).toBeUndefined();
});
