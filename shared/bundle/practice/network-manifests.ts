import { tags } from '../../catalog/releases.ts';
import { yaml } from '../../model/text/yaml.ts';

/** The first line of these manifests. */
export const practiceMark = '# a manifest for practice hosts\n';

const kubeSystem = { namespace: 'kube-system' };
const cni = { name: 'cni', hostPath: { path: '/etc/cni/net.d' } };

/** A DaemonSet that writes a CNI configuration. */
const agent = (name: string, containers: readonly { readonly name: string; readonly image: string }[]) => ({
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  metadata: { name, ...kubeSystem },
  spec: {
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: {
        hostNetwork: true,
        initContainers: [{ name: 'install-cni', image: `quay.io/calico/cni:${tags.calico}` }],
        containers,
        volumes: [cni],
      },
    },
  },
});

const policies = { name: 'calico-node', image: `quay.io/calico/node:${tags.calico}`, env: [{ name: 'IP', value: 'autodetect' }] };
const flannel = { name: 'kube-flannel', image: 'docker.io/flannel/flannel:v0.24.4' };

/**
 * The manifests of pod networks in a practice package. They have the names of upstream's that Barque looks for, and little else: practice
 * hosts only need to know what runs.
 */
export const practiceManifests: Readonly<Record<string, string>> = {
  'calico-vxlan.yaml': practiceMark + yaml(agent('calico-node', [policies])),
  'canal.yaml':
    practiceMark +
    yaml(
      {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'canal-config', ...kubeSystem },
        data: { veth_mtu: '0', 'net-conf.json': '{}' },
      },
      agent('canal', [policies, flannel]),
    ),
};
