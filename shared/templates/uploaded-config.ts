import { loadAll } from 'js-yaml';
import { z } from 'zod';
import { hostText } from '../model/host-text.ts';
import type { Cluster, NamedNode } from '../spec/resolve.ts';
import { kubeadmInit } from './kubeadm.ts';

/** The kubectl arguments that print the ClusterConfiguration which kubeadm uploaded to the cluster. */
export const uploadedConfigQuery = [
  ...['get', 'configmap', 'kubeadm-config', '-n', 'kube-system'],
  ...['-o', 'jsonpath={.data.ClusterConfiguration}'],
];

const configuration = z.object({
  kind: z.literal('ClusterConfiguration'),
  clusterName: hostText().optional(),
  kubernetesVersion: hostText(),
  controlPlaneEndpoint: hostText(),
  networking: z.object({ podSubnet: hostText(), serviceSubnet: hostText(), dnsDomain: hostText() }),
  etcd: z.looseObject({}),
});

/** The settings that a cluster cannot change, by their paths in the spec. */
function parseImmutableSettings(text: string): Readonly<Record<string, string>> | undefined {
  const documents = parseDocuments(text).map((document) => configuration.safeParse(document));
  const actual = documents.find(({ success }) => success)?.data;
  if (actual === undefined) return undefined;
  const { podSubnet, serviceSubnet, dnsDomain } = actual.networking;
  return {
    name: actual.clusterName ?? 'kubernetes',
    'kubernetes.version': actual.kubernetesVersion,
    endpoint: actual.controlPlaneEndpoint,
    'network.podSubnet': podSubnet,
    'network.serviceSubnet': serviceSubnet,
    'network.dnsDomain': dnsDomain,
    'etcd.topology': 'external' in actual.etcd ? 'external' : 'stacked',
  };
}

function parseDocuments(text: string): unknown[] {
  try {
    return loadAll(text);
  } catch {
    return [];
  }
}

/**
 * Differences between the uploaded configuration and the spec, as `PATH: ACTUAL != DESIRED`. Undefined if `uploaded` is invalid.
 * @param first the first master
 * @param uploaded the output of `uploadedConfigQuery`
 */
export function diffUploadedConfig(cluster: Cluster, first: NamedNode, uploaded: string): string[] | undefined {
  const actual = parseImmutableSettings(uploaded);
  if (actual === undefined) return undefined;
  const desired = parseImmutableSettings(kubeadmInit(cluster, first)) ?? {};
  return Object.entries(desired).flatMap(([path, value]) =>
    actual[path] === value ? [] : [`${path}: ${actual[path] ?? '-'} != ${value}`],
  );
}
