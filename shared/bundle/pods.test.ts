import { expect, test } from 'vitest';
import { parseKubernetesObjects } from '../model/text/kubernetes-yaml.ts';
import { findPodRequirements } from './pods.ts';

test('finds the images of every workload kind, normalised and without duplicates', () => {
  const manifest = `
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: agent, namespace: net }
spec:
  template:
    spec:
      initContainers: [{ name: a, image: 'quay.io/x/cni:v1' }]
      containers: [{ name: b, image: 'quay.io/x/node:v1@sha256:${'a'.repeat(64)}', env: }, { name: c, image: busybox }]
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: nightly }
spec: { jobTemplate: { spec: { template: { spec: { containers: [{ name: d, image: 'busybox:latest' }] } } } } }
---
apiVersion: v1
kind: Pod
metadata: { name: p, namespace: net }
spec: { containers: [{ name: e, image: 'x@sha256:0' }] }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: not-a-pod, namespace: other }
data: { image: not-an-image }
`;
  expect(findPodRequirements(parseKubernetesObjects(manifest))).toEqual({
    images: ['quay.io/x/cni:v1', 'quay.io/x/node:v1', 'docker.io/library/busybox:latest'],
    unknown: ['x@sha256:0'],
    workloads: [{ namespace: 'net', name: 'agent' }],
    namespaces: ['net', 'default'],
  });
});
