import { expect, test } from 'vitest';
import { runCheckSummary } from '../../test/fixtures/findings.ts';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { kubeletArguments } from './kubelet-arguments.ts';
import { serviceRoute } from './service-route.ts';

test('warns of a host without a route to the service subnet, unless kube-proxy uses IPVS', () => {
  const routes = (...cidrs: string[]) => ({ m1: { routes: cidrs } });
  const warning = ['warning m1 check.service-route'];
  expect(runCheckSummary(serviceRoute, { facts: routes('10.0.0.0/24') })).toEqual(warning);
  expect(runCheckSummary(serviceRoute, { facts: routes('10.0.0.0/24', '0.0.0.0/0') })).toEqual([]);
  expect(runCheckSummary(serviceRoute, { facts: routes('10.96.0.0/16') })).toEqual([]);
  const { merge } = buildTestSpec();
  const spec = { merge: { ...merge, kubeadm: { ...merge.kubeadm, kubeProxy: { mode: 'ipvs' } } } };
  expect(runCheckSummary(serviceRoute, { spec, facts: routes('10.0.0.0/24') })).toEqual([]);
});

test('warns of kubelet arguments that an earlier cluster left', () => {
  const facts = { w1: { kubeletArguments: '--network-plugin=cni' } };
  expect(runCheckSummary(kubeletArguments, { facts })).toEqual(['warning w1 check.kubelet-arguments']);
  expect(runCheckSummary(kubeletArguments)).toEqual([]);
});
