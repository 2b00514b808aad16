import { expect, test } from 'vitest';
import { buildNic, runCheckSummary } from '../../test/fixtures/findings.ts';
import { clusterUid, buildHostFacts } from '../../test/fixtures/site.ts';
import { problem } from '../problems/problem.ts';
import { podNetwork } from './pod-network.ts';

test("reports a CNI configuration that containerd would load before the cluster's", () => {
  const reported = (...cniConfigurations: string[]) => runCheckSummary(podNetwork, { facts: { m1: { cniConfigurations } } });
  expect(reported('10-calico.conflist', 'calico-kubeconfig')).toEqual(['blocker m1 check.cni-configuration']);
  expect(reported('10-flannel.conflist', '87-podman-bridge.conflist', '00-notes.txt')).toEqual([]);
});

test("reports the CNI bridge of an earlier cluster, but not the current cluster's bridge", () => {
  const nics = [...buildHostFacts('m1', '10.0.0.11').cards, buildNic('cni0', '10.9.0.1'), buildNic('cni-podman0', '10.88.0.1')];
  expect(runCheckSummary(podNetwork, { facts: { m1: { cards: nics } } })).toEqual(['blocker m1 check.old-cards']);
  expect(runCheckSummary(podNetwork, { facts: { m1: { cards: nics, cluster: clusterUid } } })).toEqual([]);
});

test('a file name from a host is put into a command only if it is shell-safe', () => {
  const files = ['10-calico.conflist', '10-a;reboot.conf', '-rf.conf'];
  const found = problem('check.cni-configuration', { files, own: '10-flannel.conflist' }, { host: 'm1' });
  expect(podNetwork.remedy?.(found)).toEqual(['mv /etc/cni/net.d/10-calico.conflist /root/']);
});
