import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { unmet } from '../../../../shared/problems/unmet.ts';
import {
  namespacesQuery,
  testPodManifest,
  testNamespaces,
  maxTestedDualStackNodes,
  maxTestedNodes,
} from '../../../../shared/cluster/health/pod-network.ts';
import {
  findFailedLayer,
  type LayerFailure,
  layersCommand,
  parseTestObjects,
  testObjectsQuery,
} from '../../../../shared/cluster/health/pod-network-layers.ts';
import { podsNotReady, podsQuery, formatReadyCount } from '../../../../shared/cluster/health/pods-ready.ts';
import type { Node } from '../../node/node.ts';
import { put, run } from '../../node/verbs.ts';
import { extractEvidence } from '../../ssh/evidence.ts';
import { concurrently } from '../../util/concurrently.ts';
import { quickKubectl, watchPod } from './kubernetes.ts';
import type { HealthProbe, Nodes } from './probe.ts';
import { type Diagnose, diagnosePods } from './diagnose.ts';
import { adminKubectl } from '../../../../shared/model/host-layout.ts';
import { barqueFiles } from '../../../../shared/model/layout.ts';

const testManifestFile = 'proof.yaml';
const testPodSelector = 'app=barque-proof';
const parallelExecs = 4;
const failedLogPrefix = /^\[pod\/(\S+?)\/proof\] failed:/;

const apiServerUnresponsive = () => unmet('api-silent');
const podsNotCreated = (count: number) => unmet('pods-to-come', count);

/** Has each test pod that is not Ready try the network's layers one by one. */
async function tryLayers(
  node: Node,
  namespace: string,
  expectedPods: number,
  factor: number,
  signal: AbortSignal,
): Promise<LayerFailure | undefined> {
  const [listed] = await node.request([run(10, quickKubectl(node.layout, ...testObjectsQuery(namespace)))], signal);
  if (listed.status !== 0) return undefined;
  const objects = parseTestObjects(listed.output);
  const failing = objects.pods.filter(({ isReady }) => !isReady).slice(0, maxTestedNodes);
  const results = await concurrently(failing, parallelExecs, async (pod) => {
    const exec = adminKubectl(node.layout, '-n', namespace, 'exec', pod.name, '--', ...layersCommand(objects));
    const [{ status, output }] = await node.request([run(20 * factor, exec)], signal);
    return status === 0 ? [{ pod, output }] : [];
  });
  return findFailedLayer(objects, results.flat(), expectedPods);
}

/** Runs a test pod on every node until each has reached all other pods, DNS and a Service; then deletes the pods. */
export function podNetwork(
  node: Node,
  { nodes, image, dnsDomain, dualStack }: Extract<HealthCheck, { name: 'pod-network' }>,
  hosts: Nodes = new Map(),
): {
  probe: HealthProbe;
  progress: () => string;
  diagnose: Diagnose;
  findLayer: (signal: AbortSignal) => Promise<LayerFailure | undefined>;
  cleanUp: (signal: AbortSignal) => Promise<void>;
} {
  const targetNodes = nodes.slice(0, dualStack ? maxTestedDualStackNodes : maxTestedNodes);
  const path = `${barqueFiles.manifests}/${testManifestFile}`;
  let namespaces: ReturnType<typeof testNamespaces> | undefined;
  let applied = false;
  let factor = 1;
  let hasPodResults = false;
  let podStates = '';
  let watchRequests: ReturnType<typeof watchPod> = [];
  return {
    probe: async (signal, report) => {
      if (namespaces === undefined) {
        const [listed] = await node.request([run(10, quickKubectl(node.layout, ...namespacesQuery))], signal);
        if (listed.status !== 0) return [apiServerUnresponsive()];
        namespaces = testNamespaces(listed.output);
      }
      const namespace = namespaces.next;
      if (!applied) {
        factor = Math.max(node.speed.factor, ...[...hosts.values()].map(({ speed }) => speed.factor));
        const manifest = Buffer.from(testPodManifest(targetNodes, image, dnsDomain, factor, namespace, dualStack));
        const [, answer] = await node.request(
          // Barque owns this file, so no backup copy is kept
          [put(path, 0o600, manifest, 'own'), run(20, quickKubectl(node.layout, 'apply', '-f', path))],
          signal,
        );
        if (answer.status !== 0) return [extractEvidence(answer.errors, 1)[0] ?? 'kubectl apply failed'];
        applied = true;
      }
      if (!node.speed.isSlow) await node.request(watchRequests, signal);
      const [pods] = await node.request([run(10, quickKubectl(node.layout, ...podsQuery(namespace)))], signal);
      if (pods.status !== 0) return [apiServerUnresponsive()];
      report?.(`${namespace}: ${formatReadyCount(pods.output)}`);
      podStates = pods.output;
      const waiting = podsNotReady(pods.output);
      const missing = targetNodes.length - pods.output.trim().split('\n').length;
      if (waiting.length === 0 && missing === 0) return [];
      watchRequests = watchPod(node.layout, namespace, pods.output, waiting);
      const [logs] = await node.request(
        [run(10, quickKubectl(node.layout, '-n', namespace, 'logs', '-l', testPodSelector, '--tail=1', '--prefix'))],
        signal,
      );
      const unreached = extractEvidence(logs.output, maxTestedNodes)
        .filter((line) => line.includes('failed:'))
        .map((line) => unmet('unreached', line.replace(failedLogPrefix, '$1')))
        .sort();
      hasPodResults ||= unreached.length > 0;
      return unreached.length > 0 ? unreached : [...waiting, ...(missing > 0 ? [podsNotCreated(missing)] : [])];
    },
    // in a broken network the pods' logs name other failures in every round
    progress: () => podStates,
    diagnose: (reasons, signal) => diagnosePods(node, namespaces ? [namespaces.next] : [])(reasons, signal),
    findLayer: async (signal) =>
      namespaces && hasPodResults ? tryLayers(node, namespaces.next, targetNodes.length, factor, signal) : undefined,
    cleanUp: async (signal) => {
      if (namespaces === undefined) return;
      const names = [namespaces.next, ...namespaces.earlier];
      await node.request(
        [run(30, quickKubectl(node.layout, 'delete', 'namespace', ...names, '--ignore-not-found', '--wait=false'))],
        signal,
      );
    },
  };
}
