import { expect, test } from 'vitest';
import { sampleCluster } from '../../../templates/sample.fixture.ts';
import { haproxyFiles, haproxyPod } from '../../load-balancer/haproxy.ts';
import { balancer, balancerConfiguration } from './haproxy.ts';
import { keepalivedCheck } from './health-check.ts';

const golden = (name: string) => `golden/${name}.golden`;
const cluster = sampleCluster();
const settings = { address: '10.0.0.5', port: 6443, virtualRouterId: 51 };

test("renders HAProxy's configuration and pod, and Keepalived's health check", async () => {
  await expect(balancerConfiguration(settings, cluster.masters, cluster.first).text).toMatchFileSnapshot(golden('haproxy.cfg'));
  const pod = haproxyPod(balancer, {
    image: 'docker.io/barque/keepalived:2.3.4',
    tier: 'control-plane',
    requests: { cpu: '50m', memory: '64Mi' },
    trustAnchor: '/etc/kubernetes/pki/ca.crt',
  });
  await expect(pod).toMatchFileSnapshot(golden('haproxy-pod.yaml'));
  await expect(keepalivedCheck(settings, cluster.first, haproxyFiles(balancer))).toMatchFileSnapshot(
    golden('keepalived-check-haproxy'),
  );
});

test('a master that is listed twice becomes one HAProxy backend server', () => {
  const servers = balancerConfiguration(settings, [...cluster.masters, cluster.first], cluster.first).text.match(
    /^ {4}server .*$/gm,
  );
  // the last one is the backend for when no check passes
  const expected = ['10.0.0.11', '10.0.0.12', '10.0.0.13', '10.0.0.11'];
  expect(servers).toEqual(expected.map((one) => `    server ${one} ${one}:6443`));
});

test('a removed master gets no HAProxy connections, although it is still a Keepalived peer', () => {
  const configuration = balancerConfiguration(
    settings,
    [...cluster.masters, { nodeAddress: '10.0.0.14', gone: true }],
    cluster.first,
  );
  expect(configuration).toEqual(balancerConfiguration(settings, cluster.masters, cluster.first));
});

test("a changed list of masters changes the configuration revision that HAProxy's health page shows", () => {
  const { text, revision } = balancerConfiguration(settings, cluster.masters, cluster.first);
  expect(balancerConfiguration(settings, cluster.masters.slice(1), cluster.first).revision).not.toBe(revision);
  expect(text).toContain(`string "${revision} up"`);
});
