import { expect, test } from 'vitest';
import { emptyDraft } from '../draft/draft.ts';
import { importText } from './nodes.ts';
import { applyImportedSettings } from './with-settings.ts';

const kubekey = (endpoint: string) => `apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Cluster
spec:
  hosts: [{ name: node1, address: 172.16.0.2, user: root, password: secret }]
  roleGroups: { etcd: [node1], control-plane: [node1], worker: [node1] }
  controlPlaneEndpoint: ${endpoint}
`;
const endpointFrom = (text: string) => applyImportedSettings(emptyDraft('harbour'), importText(text).settings).endpoint;

test('a load balancer on every node becomes a node-local endpoint with its name', () => {
  const text = kubekey('{ internalLoadbalancer: haproxy, domain: lb.example.com, address: "", port: 6443 }');
  expect(endpointFrom(text)).toMatchObject({ kind: 'node-local', address: 'lb.example.com', port: '6443' });
  expect(endpointFrom('loadbalancer_apiserver_localhost: true\nkube_version: v1.34.4\n')).toMatchObject({
    kind: 'node-local',
    address: '',
  });
});

test('a VIP takes precedence over a node-local load balancer, and unknown balancers are ignored', () => {
  const both = kubekey('{ internalLoadbalancer: haproxy, domain: lb.example.com, address: 172.16.0.9 }');
  expect(endpointFrom(both)).toMatchObject({ kind: 'keepalived', address: '172.16.0.9', name: 'lb.example.com' });
  const other = kubekey('{ internalLoadbalancer: kube-vip, domain: lb.example.com, address: "" }');
  expect(endpointFrom(other)).toMatchObject({ kind: 'keepalived', address: '', name: 'lb.example.com' });
});
