import { loadAll } from 'js-yaml';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { testPodManifest } from './pod-network.ts';

const container = z.object({
  image: z.string(),
  env: z.array(z.object({ name: z.string(), value: z.string() })),
});
const daemonSet = z.object({
  kind: z.literal('DaemonSet'),
  spec: z.object({ template: z.object({ spec: z.object({ affinity: z.json(), containers: z.tuple([container]) }) }) }),
});
const testNamespace = 'barque-proof-2';
const objects = loadAll(testPodManifest(['m1', 'w1'], 'docker.io/library/busybox:1.36', 'site.local', 1, testNamespace));
const pods = daemonSet.parse(objects.at(-1)).spec.template.spec;
const [{ env, image }] = pods.containers;

describe('the manifest of the pod network test', () => {
  test('puts all objects in one namespace, so that deleting it cleans up everything', () => {
    const [namespace, ...rest] = z
      .array(z.object({ kind: z.string(), metadata: z.object({ name: z.string(), namespace: z.string().optional() }) }))
      .parse(objects);
    expect(namespace).toMatchObject({ kind: 'Namespace', metadata: { name: testNamespace } });
    expect(rest.map((o) => o.metadata.namespace)).toEqual(rest.map(() => testNamespace));
  });

  test('runs a pod on each given node, and expects as many addresses from DNS', () => {
    // the API accepts one name in each term; terms are alternatives
    expect(JSON.stringify(pods.affinity).match(/"values":\[[^\]]*\]/g)).toEqual(['"values":["m1"]', '"values":["w1"]']);
    expect(image).toBe('docker.io/library/busybox:1.36');
    expect(Object.fromEntries(env.map((e) => [e.name, e.value]))).toEqual({
      PEERS: ['peers', 'peers-2', 'peers-3'].map((name) => `${name}.barque-proof-2.svc.site.local.`).join(' '),
      SERVICE: 'page.barque-proof-2.svc.site.local.',
      TIMEOUT_FACTOR: '1',
      WANTED: '2',
    });
  });
});
