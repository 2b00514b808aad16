import { hashRevision } from '../model/text/revision.ts';
import { yaml } from '../model/text/yaml.ts';
import type { JsonObject } from '../model/merge.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { clusterSubnets } from '../spec/dual-stack.ts';
import type { Cluster } from '../spec/resolve.ts';
import { clusterDocument, kubeletDocument, kubeProxyDocument } from './kubeadm.ts';

// Sources: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-reconfigure/ and kubeadm's
// cmd/kubeadm/app/componentconfigs (what it adds to the configuration of kube-proxy).

const inKubeSystem = (name: string) => ({ name, namespace: 'kube-system' });
const configMap = (name: string, key: string, content: JsonObject) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: inKubeSystem(name),
  data: { [key]: yaml(content) },
});

/** The ConfigMap that kubeadm reads when a master joins or the cluster is upgraded. */
export const kubeadmConfigMap = (cluster: Cluster): string =>
  yaml(configMap('kubeadm-config', 'ClusterConfiguration', clusterDocument(cluster)));

/** The ConfigMap that kubeadm generates each kubelet's configuration from. */
export const kubeletConfigMap = (spec: ClusterSpec): string =>
  yaml(configMap('kubelet-config', 'kubelet', kubeletDocument(spec)));

/**
 * kube-proxy's ConfigMap, and a pod template annotation with the hash of the configuration. kube-proxy reads its configuration
 * only at startup, so a changed hash triggers a rolling update of the DaemonSet.
 */
export function kubeProxySettings(spec: ClusterSpec): string {
  const config = kubeProxyDocument(spec, {
    bindAddress: '0.0.0.0',
    clusterCIDR: clusterSubnets(spec, 'podSubnet').join(),
    clientConnection: { kubeconfig: '/var/lib/kube-proxy/kubeconfig.conf' },
  });
  return yaml(configMap('kube-proxy', 'config.conf', config), {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: inKubeSystem('kube-proxy'),
    spec: { template: { metadata: { annotations: { 'barque/settings': hashRevision(yaml(config)) } } } },
  });
}
