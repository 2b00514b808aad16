import { expect, test } from 'vitest';
import { listeningPorts } from '../../../spec/ports.ts';
import { externalApiUrl } from '../../../spec/resolve.ts';
import { hostLines } from '../../../templates/hosts.ts';
import { sampleCluster } from '../../../templates/sample.fixture.ts';
import { haproxyPod } from '../../load-balancer/haproxy.ts';
import { balancer, balancerConfiguration, readinessScript } from './balancer.ts';
import { plainWorker } from '../../../spec/roles.ts';

const golden = (name: string) => `golden/${name}.golden`;
const { spec, nodes, masters } = sampleCluster({ endpoint: { kind: 'node-local', address: null } });

test("renders the node-local HAProxy's configuration and pod", async () => {
  await expect(balancerConfiguration(6443, masters).text).toMatchFileSnapshot(golden('haproxy.cfg'));
  const pod = haproxyPod(balancer, {
    image: 'docker.io/barque/keepalived:2.3.4',
    tier: 'node',
    requests: { cpu: '10m', memory: '32Mi' },
    ready: readinessScript,
  });
  await expect(pod).toMatchFileSnapshot(golden('pod.yaml'));
});

test('the nodes find the API on their own address first, then on each master', () => {
  expect(hostLines(spec, nodes).filter((line) => line.endsWith(' kube-api.internal'))).toEqual(
    ['127.0.0.1', '10.0.0.11', '10.0.0.12', '10.0.0.13'].map((address) => `${address} kube-api.internal`),
  );
});

test('clients outside the cluster use the first master', () => {
  expect(externalApiUrl(spec)).toBe('https://10.0.0.11:6443');
});

test('the API port must be free on workers too, and is not opened to other hosts there', () => {
  expect(listeningPorts(plainWorker, spec)).toContainEqual({ protocol: 'tcp', port: 6443, component: 'haproxy' });
});
