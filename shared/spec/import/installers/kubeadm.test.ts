import { expect, test } from 'vitest';
import { summarizeImport } from '../summary.fixture.ts';

test('reads the cluster settings and the master of an InitConfiguration, and shows no token', () => {
  const text = `
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
bootstrapTokens: [{ token: abcdef.0123456789abcdef }]
localAPIEndpoint: { advertiseAddress: 192.0.2.11 }
nodeRegistration: { name: m1 }
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
clusterName: prod
kubernetesVersion: v1.34.4
controlPlaneEndpoint: "192.0.2.10:8443"
networking: { podSubnet: 10.244.0.0/16, serviceSubnet: 10.96.0.0/12, dnsDomain: cluster.local }
apiServer: { certSANs: [api.example.com] }
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
`;
  expect(summarizeImport(text)).toEqual([
    'kubeadm',
    'm1 master address=192.0.2.11',
    'name: prod',
    'kubernetes: 1.34.4',
    'endpointAddress: 192.0.2.10',
    'endpointPort: 8443',
    'podSubnet: 10.244.0.0/16',
    'serviceSubnet: 10.96.0.0/12',
    'dnsDomain: cluster.local',
    'extraSans: api.example.com',
    'left setting bootstrapTokens: unused',
    'left document KubeletConfiguration: document',
  ]);
});

test('accepts a DNS name as the endpoint, but skips a node address and an invalid version', () => {
  const text = (endpoint: string, version = 'stable') =>
    `apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\nkubernetesVersion: ${version}\ncontrolPlaneEndpoint: "${endpoint}"\n`;
  const node = `---\napiVersion: kubeadm.k8s.io/v1beta3\nkind: InitConfiguration\nlocalAPIEndpoint: { advertiseAddress: 192.0.2.11 }\n`;
  expect(summarizeImport(text('api.example.com:6443'))).toEqual([
    'kubeadm',
    'endpointName: api.example.com',
    'endpointPort: 6443',
    'left setting kubernetesVersion: version',
  ]);
  expect(summarizeImport(text('192.0.2.11:6443', 'v1.34.4') + node)).toContain('left setting controlPlaneEndpoint: node-address');
});
