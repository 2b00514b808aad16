import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';
import { servicesUnreachable } from './services-unreachable.ts';

it('names the address; a registry that cannot be reached does not count', () => {
  const log =
    'E0705 14:54:18.531384       1 reflector.go:125] Failed to list *v1.Service: Get https://10.233.0.1:443/api/v1/services?limit=500&resourceVersion=0: dial tcp 10.233.0.1:443: i/o timeout';
  expect(recognised(log)).toEqual(['services-unreachable', '10.233.0.1']);
  expect(
    recognised('plugin/kubernetes: Get "https://10.32.0.1:443/version?timeout=32s": dial tcp 10.32.0.1:443: i/o timeout')[0],
  ).toBe('services-unreachable');
  expect(recognised('Head "https://k8s.gcr.io/v2/pause/manifests/3.2": dial tcp 74.125.203.82:443: i/o timeout')).not.toContain(
    'services-unreachable',
  );
});

it.each([
  '[INFO] plugin/ready: Still waiting on: "kubernetes"',
  '[INFO] plugin/ready: Plugins not ready: "kubernetes"',
  '[WARNING] plugin/kubernetes: starting server with unsynced Kubernetes API',
  'plugin/kubernetes: Get "https://10.96.0.1:443/api/v1/namespaces?limit=500": dial tcp 10.96.0.1:443: connect: connection refused',
])('a CoreDNS without the API leads to kube-proxy: %s', (log) => {
  expect(recognised(log)[0]).toBe('services-unreachable');
  expect(servicesUnreachable.words.en().todo[0]).toContain('kube-proxy');
});
