import { expect, test } from 'vitest';
import { sample } from '../../../templates/sample.fixture.ts';
import { haproxyFiles, haproxyPod } from '../haproxy.ts';
import { balancer, balancerConfiguration } from './haproxy.ts';
import { keepalivedCheck } from './health-check.ts';

const golden = (name: string) => `golden/${name}.golden`;
const s = sample();
const settings = { address: '10.0.0.5', port: 6443, virtualRouterId: 51 };

test('configuration, pod, and the health check of Keepalived', async () => {
  await expect(balancerConfiguration(settings, s.masters, s.first).text).toMatchFileSnapshot(golden('haproxy.cfg'));
  const pod = haproxyPod(balancer, {
    image: 'docker.io/barque/keepalived:2.3.4',
    tier: 'control-plane',
    requests: { cpu: '50m', memory: '64Mi' },
    trustAnchor: '/etc/kubernetes/pki/ca.crt',
  });
  await expect(pod).toMatchFileSnapshot(golden('haproxy-pod.yaml'));
  await expect(keepalivedCheck(settings, s.first, haproxyFiles(balancer))).toMatchFileSnapshot(
    golden('keepalived-check-haproxy'),
  );
});

test('a master that is listed twice is one server', () => {
  const servers = balancerConfiguration(settings, [...s.masters, s.first], s.first).text.match(/^ {4}server .*$/gm);
  // the last one is the backend for when no check passes
  const expected = ['10.0.0.11', '10.0.0.12', '10.0.0.13', '10.0.0.11'];
  expect(servers).toEqual(expected.map((one) => `    server ${one} ${one}:6443`));
});

test('a master that was removed gets no connections, though Keepalived still knows it', () => {
  const configuration = balancerConfiguration(settings, [...s.masters, { nodeAddress: '10.0.0.14', gone: true }], s.first);
  expect(configuration).toEqual(balancerConfiguration(settings, s.masters, s.first));
});

test('another master changes the revision, which the health page shows', () => {
  const { text, revision } = balancerConfiguration(settings, s.masters, s.first);
  expect(balancerConfiguration(settings, s.masters.slice(1), s.first).revision).not.toBe(revision);
  expect(text).toContain(`string "${revision} up"`);
});
