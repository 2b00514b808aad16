import { loadAll } from 'js-yaml';
import { expect, test } from 'vitest';
import { sampleCluster } from '../../../templates/sample.fixture.ts';
import { flannelManifest } from './manifest.ts';

const context = { podSubnet: '10.244.0.0/16', endpoint: { address: '10.0.0.5', port: 6443 } };
const images = {
  flannel: 'ghcr.io/flannel-io/flannel:v0.26.7',
  plugin: 'ghcr.io/flannel-io/flannel-cni-plugin:v1.6.2-flannel1',
};
test("renders Flannel's manifest", async () => {
  await expect(flannelManifest(context, 'vxlan', images)).toMatchFileSnapshot('golden/flannel.yaml.golden');
});
test("flanneld reaches the API at the endpoint's address or name, not at the service address", () => {
  for (const endpoint of [context.endpoint, { address: 'api.site.example', port: 8443 }]) {
    const daemonSet = loadAll(flannelManifest({ ...context, endpoint }, 'vxlan', images)).find((d) =>
      JSON.stringify(d).includes('/opt/bin/flanneld'),
    );
    const containers = ['spec', 'template', 'spec', 'containers'];
    expect(daemonSet).toHaveProperty(
      [...containers, '0', 'env'],
      expect.arrayContaining([
        { name: 'KUBERNETES_SERVICE_HOST', value: endpoint.address },
        { name: 'KUBERNETES_SERVICE_PORT', value: String(endpoint.port) },
      ]),
    );
  }
});
test('Flannel takes the pod network and the backend from the spec', () => {
  const settings = loadAll(flannelManifest({ ...context, podSubnet: '172.30.0.0/16' }, 'host-gw', images)).find((d) =>
    JSON.stringify(d).includes('net-conf.json'),
  );
  expect(settings).toHaveProperty(
    ['data', 'net-conf.json'],
    JSON.stringify({ Network: '172.30.0.0/16', EnableNFTables: false, Backend: { Type: 'host-gw' } }, null, 2) + '\n',
  );
});

test("with dual stack, Flannel leaves room for VXLAN over IPv6, and tunnels from the kubelet's IPv6 address", () => {
  const nodes = sampleCluster().nodes.map((node, i) => ({ ...node, nic: { name: 'eth0', mtu: i === 0 ? 1400 : 1500 } }));
  const text = flannelManifest({ ...context, nodes, podSubnetV6: 'fd00:30::/56' }, 'vxlan', images);
  const [config, daemonSet] = loadAll(text).slice(-2);
  const settings = { Network: '10.244.0.0/16', EnableIPv6: true, IPv6Network: 'fd00:30::/56', EnableNFTables: false };
  expect(config).toHaveProperty(
    ['data', 'net-conf.json'],
    `${JSON.stringify({ ...settings, Backend: { Type: 'vxlan', Port: 8472, MTU: 1380 } }, null, 2)}\n`,
  );
  expect(daemonSet).toHaveProperty(
    'spec.template.spec.containers.0.command.2',
    expect.stringContaining('--public-ipv6="${NODE_IPS#*,}"'),
  );
  expect(text).toMatch(/name: NODE_IPS\s+valueFrom:\s+fieldRef:\s+fieldPath: status\.hostIPs/);
});
