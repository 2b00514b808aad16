import { expect, test } from 'vitest';
import { sample } from '../../templates/sample.fixture.ts';
import { kubeletServing } from './kubelet.ts';
import { barqueLayout } from '../../model/layout.ts';

const asked = (kubelet: Record<string, string | number>) => {
  const { argv } = kubeletServing(sample({ merge: { kubeadm: { kubelet } } }).spec, barqueLayout) ?? {};
  return argv?.[argv.indexOf('--server') + 1];
};

test("the kubelet's health is checked at the configured address, and not at all if the site's settings disable it", () => {
  expect(asked({})).toBe('http://127.0.0.1:10248');
  expect(asked({ healthzPort: 10348, healthzBindAddress: '10.0.0.11' })).toBe('http://10.0.0.11:10348');
  expect(asked({ healthzBindAddress: '0.0.0.0' })).toBe('http://127.0.0.1:10248');
  expect(asked({ healthzPort: 0 })).toBeUndefined();
});
