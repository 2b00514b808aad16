import { expect, test } from 'vitest';
import { card, found } from '../../test/fixtures/findings.ts';
import { clusterUid, factsOf } from '../../test/fixtures/site.ts';
import { problem } from '../problems/problem.ts';
import { podNetwork } from './pod-network.ts';

test("reports a CNI configuration that containerd would load before the cluster's", () => {
  const reported = (...cniConfigurations: string[]) => found(podNetwork, { facts: { m1: { cniConfigurations } } });
  expect(reported('10-calico.conflist', 'calico-kubeconfig')).toEqual(['blocker m1 check.cni-configuration']);
  expect(reported('10-flannel.conflist', '87-podman-bridge.conflist', '00-notes.txt')).toEqual([]);
});

test('reports the CNI bridge of an earlier cluster, but not that of this one', () => {
  const nics = [...factsOf('m1', '10.0.0.11').cards, card('cni0', '10.9.0.1'), card('cni-podman0', '10.88.0.1')];
  expect(found(podNetwork, { facts: { m1: { cards: nics } } })).toEqual(['blocker m1 check.old-cards']);
  expect(found(podNetwork, { facts: { m1: { cards: nics, cluster: clusterUid } } })).toEqual([]);
});

test('a file name from a host is put into a command only if it is shell-safe', () => {
  const files = ['10-calico.conflist', '10-a;reboot.conf', '-rf.conf'];
  const found = problem('check.cni-configuration', { files, own: '10-flannel.conflist' }, { host: 'm1' });
  expect(podNetwork.remedy?.(found)).toEqual(['mv /etc/cni/net.d/10-calico.conflist /root/']);
});
