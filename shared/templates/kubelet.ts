import { resolveEndpoint, resolveRuntime } from '../components/chosen.ts';
import { layout } from '../model/layout.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { apiPort, endpointUrl, type NamedNode, type ResolvedNode } from '../spec/resolve.ts';
import { minor } from './kubeadm.ts';
import { yaml } from '../model/text/yaml.ts';
import { pathEnvironment, requiresMounts } from '../model/text/unit.ts';

// Sources: the kubelet's unit and kubeadm's drop-in as https://github.com/kubernetes/release packages them
// (cmd/krel/templates/latest), and https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/kubelet-integration/.

/** The kubelet's unit. Before kubeadm has written its configuration it fails and is started again, as in the packages. */
export const kubeletUnit = (
  { runtime }: Pick<ClusterSpec, 'runtime'>,
  { storage }: Pick<ResolvedNode, 'storage'>,
): string => `[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/
Wants=network-online.target ${resolveRuntime(runtime).unit}
After=network-online.target ${resolveRuntime(runtime).unit}
${requiresMounts(storage.kubelet, storage.logs)}
StartLimitIntervalSec=0

[Service]
${pathEnvironment}
ExecStart=${layout.bin}/kubelet
Restart=always
RestartSec=2
# what systemd 219 calls StartLimitIntervalSec
StartLimitInterval=0

[Install]
WantedBy=multi-user.target
`;

/**
 * Makes a kubelet detect a dead API server connection after 15 s. Without a VIP nothing resets that connection; the default is 45
 * s, and after 50 s the node is marked NotReady (readIdleTimeoutSeconds and pingTimeoutSeconds in
 * k8s.io/apimachinery/pkg/util/net/http.go). After a reboot a worker may be connected to a master directly, since its balancer
 * starts later.
 */
const http2KeepAlive = 'Environment=HTTP2_READ_IDLE_TIMEOUT_SECONDS=10 HTTP2_PING_TIMEOUT_SECONDS=5\n';

/** kubeadm's drop-in: the flags that kubeadm writes at run time, then the administrator's KUBELET_EXTRA_ARGS. */
export const kubeletDropIn = ({ endpoint }: Pick<ClusterSpec, 'endpoint'>): string => `[Service]
${resolveEndpoint(endpoint).isNodeLocal ? http2KeepAlive : ''}\
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
# Written by kubeadm init and join.
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
# The site's own, as Red Hat-like and as Debian-like systems have it.
EnvironmentFile=-/etc/sysconfig/kubelet
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=${layout.bin}/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`;

/**
 * The kubeconfig of a kubelet, as kubeadm writes it, with the client certificate that the kubelet rotates in `pki`. From 1.33 a
 * master's kubelet uses the local API server (ControlPlaneKubeletLocalMode). Before that it uses the control plane endpoint,
 * because kubeadm needs the kubeconfig during the join, when the local API server is not running yet.
 * https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/
 */
export const kubeletKubeconfig = (
  spec: ClusterSpec,
  { hostname, nodeAddress, master = true }: Pick<NamedNode, 'hostname' | 'nodeAddress'> & { readonly master?: boolean },
  pki: string,
): string => {
  const user = `system:node:${hostname}`;
  const current = `${pki}/kubelet-client-current.pem`;
  const server = master && minor(spec) >= 33 ? `https://${nodeAddress}:${apiPort(spec)}` : endpointUrl(spec);
  return yaml({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [
      {
        name: spec.name,
        cluster: { server, 'certificate-authority': `${layout.kubernetesPki}/ca.crt` },
      },
    ],
    users: [{ name: user, user: { 'client-certificate': current, 'client-key': current } }],
    contexts: [{ name: user, context: { cluster: spec.name, user } }],
    'current-context': user,
  });
};
