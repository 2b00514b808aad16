import { expect, test } from 'vitest';
import { summarizeImport } from '../summary.fixture.ts';

const variables = `kube_version: v1.34.4
kube_service_addresses: 10.233.0.0/18
kube_pods_subnet: 10.233.64.0/18
cluster_name: prod.local
loadbalancer_apiserver: { address: 192.0.2.10, port: 8443 }
apiserver_loadbalancer_domain_name: lb.example.com
kube_vip_address: 192.0.2.9
kube_network_plugin: calico
`;
const settings = [
  'kubernetes: 1.34.4',
  'endpointAddress: 192.0.2.10',
  'endpointPort: 8443',
  'endpointName: lb.example.com',
  'podSubnet: 10.233.64.0/18',
  'serviceSubnet: 10.233.0.0/18',
  'dnsDomain: prod.local',
];
const trailingLines = ['cni: calico', 'left setting kube_vip_address: other-value'];

test("reads the cluster's settings from the variables of an inventory", () => {
  const text = `all:\n  vars:\n${variables.replace(/^/gm, '    ').trimEnd()}
  children: { kube_control_plane: { hosts: { m1: { ansible_host: 192.0.2.11 } } } }\n`;
  expect(summarizeImport(text)).toEqual(['kubespray', 'm1 master address=192.0.2.11', ...settings, ...trailingLines]);
});

test("reads the cluster's settings from a group_vars file alone", () => {
  expect(summarizeImport(`---\n${variables}`)).toEqual(['ansible-variables', ...settings, ...trailingLines]);
});

test('reads time servers without their NTP options, and none if NTP is disabled', () => {
  const ntp = (enabled: string) =>
    summarizeImport(
      `kube_version: v1.34.4\n${enabled}ntp_servers: ["0.pool.ntp.org iburst", "server ntp1 minpoll 4", "10.0.0.1 10.0.0.2"]`,
    );
  const servers = 'timeServers: 0.pool.ntp.org, ntp1, 10.0.0.1, 10.0.0.2';
  expect(ntp('')).toEqual(['ansible-variables', servers, 'kubernetes: 1.34.4']);
  expect(ntp('ntp_enabled: true\n')).toEqual(['ansible-variables', servers, 'kubernetes: 1.34.4']);
  expect(ntp('ntp_enabled: false\n')).toEqual(['ansible-variables', 'kubernetes: 1.34.4', 'left variable ntp_servers: unused']);
});
