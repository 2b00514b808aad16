import { expect, test } from 'vitest';
import { summarizeImport } from '../summary.fixture.ts';

test('reads node names, networks, and the VIP of the load balancers', () => {
  const text = `
[etcd]
192.0.2.11
[kube_master]
192.0.2.11 k8s_nodename='cp-01'
[kube_node]
192.0.2.21 k8s_nodename=''
[ex_lb]
192.0.2.31 LB_ROLE=master EX_APISERVER_VIP=192.0.2.10 EX_APISERVER_PORT=8443
[chrony]
#192.0.2.1
[all:vars]
SERVICE_CIDR="10.68.0.0/16"
CLUSTER_CIDR="172.20.0.0/16"
NODE_PORT_RANGE="30000-32767"
k8s_nodename=''
`;
  expect(summarizeImport(text)).toEqual([
    'kubeasz',
    'cp-01 master address=192.0.2.11 hostname=cp-01',
    'worker01 worker address=192.0.2.21',
    'endpointAddress: 192.0.2.10',
    'endpointPort: 8443',
    'podSubnet: 172.20.0.0/16',
    'serviceSubnet: 10.68.0.0/16',
    'nodePorts: 30000-32767',
    'left host 192.0.2.31: balancer',
    'left variable LB_ROLE: unused',
  ]);
});
