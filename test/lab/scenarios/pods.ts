import assert from 'node:assert/strict';
import { dump } from 'js-yaml';
import { onNode } from '../lab.ts';
import { getObjects, isReady, type Kubectl } from './kubectl.ts';
import type { Stage } from './stage.ts';
import { until } from './until.ts';

const namespace = 'outside';
const app = { app: 'page' };
const at = { namespace };

/** A pod on every node that serves the node's name, and a service for them. @param image busybox, with its name on the nodes */
const manifest = (image: string) => [
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
  { apiVersion: 'v1', kind: 'Service', metadata: { name: 'page', ...at }, spec: { selector: app, ports: [{ port: 8080 }] } },
  {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { name: 'page', ...at },
    spec: {
      selector: { matchLabels: app },
      template: {
        metadata: { labels: app },
        spec: {
          tolerations: [{ operator: 'Exists' }],
          terminationGracePeriodSeconds: 0,
          containers: [
            {
              name: 'page',
              image,
              imagePullPolicy: 'Never',
              command: ['sh', '-c', 'mkdir /tmp/www && echo "$NODE" >/tmp/www/index.html && exec httpd -f -p 8080 -h /tmp/www'],
              env: [{ name: 'NODE', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
              readinessProbe: { httpGet: { port: 8080, path: '/' }, periodSeconds: 1 },
            },
          ],
        },
      },
    },
  },
];

/**
 * Tests the pod network with its own pods, independent of Barque's test: every pod reaches every other one, DNS and a service, and every host reaches every pod.
 * (Debian's static busybox crashes in `wget -T`.)
 */
export async function verifyPodNetwork(
  { lab, step, signal }: Stage,
  kubectl: Kubectl,
  { nodes, image }: { readonly nodes: readonly string[]; readonly image: string },
): Promise<void> {
  const inNamespace = (...args: string[]) => kubectl(['-n', namespace, ...args]);
  const pods = await step('a pod runs on every node', async () => {
    await kubectl(['apply', '-f', '-'], {
      input: manifest(image)
        .map((object) => dump(object))
        .join('---\n'),
    });
    return await until(
      'a Ready pod on every node',
      90,
      async () => {
        const found = (await getObjects(kubectl, 'pods', '-n', namespace)).filter(isReady);
        const podNodes = found.map((pod) => pod.spec?.nodeName).sort();
        return podNodes.join() === [...nodes].sort().join() ? found : undefined;
      },
      signal,
    );
  });
  await step(`each of ${pods.length} pods reaches every other`, async () => {
    const fetches = pods.map(({ status }) => `busybox timeout 3 wget -q -O - http://${status?.podIP ?? ''}:8080/`).join(' && ');
    const expected = pods.map(({ spec }) => spec?.nodeName);
    for (const { metadata, spec } of pods) {
      const responses = await inNamespace('exec', metadata.name, '--', 'sh', '-c', fetches);
      assert.deepEqual(responses.trim().split('\n'), expected, `responses to the pod on ${spec?.nodeName ?? '?'}`);
    }
  });
  // the path that an API server uses to call a webhook, and a NodePort to forward a request
  await step('each host reaches every pod', async () => {
    const connects = pods.map(({ status }) => `timeout 3 bash -c ': </dev/tcp/${status?.podIP ?? ''}/8080'`).join(' && ');
    await Promise.all(nodes.map((name) => onNode(lab, name, connects, { signal })));
  });
  await step('DNS and a service answer in every pod', async () => {
    const lookupCommand =
      'nslookup kubernetes.default.svc.cluster.local. && busybox timeout 3 wget -q -O - http://page.outside.svc.cluster.local.:8080/';
    for (const { metadata } of pods) {
      // a node refuses connections to a service until its kube-proxy knows the service's pods
      const lookup = () => inNamespace('exec', metadata.name, '--', 'sh', '-c', lookupCommand);
      const output = await until(`DNS and a service answer in ${metadata.name}`, 30, lookup, signal);
      assert.match(output, /Address[ :1]+10\.96\.0\.1\b/);
      assert.ok(nodes.includes(output.trim().split('\n').at(-1) ?? ''), output);
    }
  });
  await kubectl(['delete', 'namespace', namespace, '--timeout=60s']);
}
