import { layout } from '../../../model/layout.ts';
import type { ComponentContext } from '../../component.ts';
import { hashRevision } from '../../../model/text/revision.ts';
import { yaml } from '../../../model/text/yaml.ts';
import { flannelPort, smallestMtu } from '../network.ts';

// Sources: Flannel's Documentation/kubernetes.md, configuration.md, backends.md and running.md, and its own kube-flannel.yml
// (RBAC, mounts, capabilities); client-go's rest.InClusterConfig, which reads the API's address from two variables;
// https://www.cni.dev/plugins/current/meta/flannel/.

const namespace = 'kube-flannel';
const app = { app: 'flannel' };
const cniConfigDirectory = '/etc/cni/net.d';

/** The names of Flannel's images in the bundle. */
export interface FlannelImages {
  readonly flannel: string;
  readonly plugin: string;
}

/**
 * Flannel on every node. One DaemonSet cannot name each node's NIC, so flanneld finds it by the node's address
 * (`status.hostIP`, the kubelet's `node-ip`).
 */
export function flannelManifest(
  {
    podSubnet,
    podSubnetV6,
    endpoint,
    nodes = [],
  }: Pick<ComponentContext, 'podSubnet' | 'podSubnetV6' | 'endpoint'> & Partial<Pick<ComponentContext, 'nodes'>>,
  backend: string,
  images: FlannelImages,
  port: number = flannelPort,
): string {
  const account = { name: 'flannel', namespace };
  const isDualStack = podSubnetV6 !== undefined;
  // Flannel leaves 50 bytes for its headers in both families, and VXLAN over IPv6 takes 70
  const mtu = isDualStack && { MTU: smallestMtu(nodes) - 20 };
  // the port is set even if it is the default: otherwise flanneld would keep a VXLAN device with the previous port
  const settings = json({
    Network: podSubnet,
    ...(isDualStack && { EnableIPv6: true, IPv6Network: podSubnetV6 }),
    EnableNFTables: false,
    Backend: { Type: backend, ...(backend === 'vxlan' && { Port: port, ...mtu }) },
  });
  const subject = { kind: 'ServiceAccount', ...account };
  return yaml(
    {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name: namespace, labels: { ...app, 'pod-security.kubernetes.io/enforce': 'privileged' } },
    },
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { ...account, labels: app } },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRole',
      metadata: { name: 'flannel', labels: app },
      rules: [
        { apiGroups: [''], resources: ['pods'], verbs: ['get'] },
        { apiGroups: [''], resources: ['nodes'], verbs: ['get', 'list', 'watch'] },
        { apiGroups: [''], resources: ['nodes/status'], verbs: ['patch'] },
      ],
    },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name: 'flannel', labels: app },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'flannel' },
      subjects: [subject],
    },
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'kube-flannel-cfg', namespace, labels: app },
      data: {
        'cni-conf.json': json({
          name: 'cbr0',
          cniVersion: '0.3.1',
          plugins: [
            { type: 'flannel', delegate: { hairpinMode: true, isDefaultGateway: true } },
            { type: 'portmap', capabilities: { portMappings: true } },
          ],
        }),
        'net-conf.json': settings,
      },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name: 'kube-flannel-ds', namespace, labels: app },
      spec: {
        selector: { matchLabels: app },
        // Nodes with different backends do not reach each other, so all change at the same time. Routes stay while flanneld restarts.
        updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: '100%' } },
        template: {
          // flanneld reads its settings only when it starts
          metadata: { labels: app, annotations: { 'barque/settings': hashRevision(settings) } },
          spec: podSpec(endpoint, images, isDualStack),
        },
      },
    },
  );
}

const json = (value: object): string => `${JSON.stringify(value, null, 2)}\n`;

/** Installs the CNI configuration after flanneld has written subnet.env, which the CNI plugin reads. */
const installConfiguration = `until [ -s /run/flannel/subnet.env ]; do sleep 0.2; done; cp -f /etc/kube-flannel/cni-conf.json ${cniConfigDirectory}/10-flannel.conflist`;

/** Gives flanneld the kubelet's IPv6 address. By itself it would take any of the NIC's, even a link-local one. */
const startWithIpv6 = 'exec /opt/bin/flanneld "$@" --public-ipv6="${NODE_IPS#*,}"';

function podSpec(endpoint: ComponentContext['endpoint'], images: FlannelImages, isDualStack: boolean): object {
  const copy = (name: string, image: string, from: string, to: string, mounts: object[]) => {
    return { name, image, command: ['cp', '-f', from, to], volumeMounts: mounts };
  };
  const mount = (name: string, mountPath: string) => ({ name, mountPath });
  const field = (name: string, fieldPath: string) => ({ name, valueFrom: { fieldRef: { fieldPath } } });
  const hostPath = (name: string, path: string, type: string) => ({ name, hostPath: { path, type } });
  const settings = mount('settings', '/etc/kube-flannel');
  return {
    affinity: {
      nodeAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: {
          nodeSelectorTerms: [{ matchExpressions: [{ key: 'kubernetes.io/os', operator: 'In', values: ['linux'] }] }],
        },
      },
    },
    hostNetwork: true,
    priorityClassName: 'system-node-critical',
    serviceAccountName: 'flannel',
    tolerations: [{ operator: 'Exists' }],
    initContainers: [
      copy('install-cni-plugin', images.plugin, '/flannel', `${layout.cniBin}/flannel`, [mount('cni-bin', layout.cniBin)]),
    ],
    containers: [
      {
        name: 'kube-flannel',
        image: images.flannel,
        command: isDualStack ? ['sh', '-c', startWithIpv6, 'flanneld'] : ['/opt/bin/flanneld'],
        args: ['--ip-masq', '--kube-subnet-mgr', '--iface=$(NODE_IP)'],
        env: [
          field('NODE_IP', 'status.hostIP'),
          ...(isDualStack ? [field('NODE_IPS', 'status.hostIPs')] : []),
          field('POD_NAME', 'metadata.name'),
          field('POD_NAMESPACE', 'metadata.namespace'),
          { name: 'EVENT_QUEUE_DEPTH', value: '5000' },
          // The API's address is the endpoint, as for the kubelet. The service address works on a node only after kube-proxy has
          // set it up. Before that, flanneld would give up after 30 s and restart. A pod's own variables take precedence over the
          // kubelet's. A name is resolved as on the node (hostNetwork), and is in the API server's certificate.
          { name: 'KUBERNETES_SERVICE_HOST', value: endpoint.address },
          { name: 'KUBERNETES_SERVICE_PORT', value: String(endpoint.port) },
        ],
        // A node is Ready once it has a CNI configuration. If that file existed before subnet.env, pod sandboxes would fail,
        // and the kubelet would retry them only after a long back-off.
        lifecycle: { postStart: { exec: { command: ['sh', '-c', installConfiguration] } } },
        resources: { requests: { cpu: '100m', memory: '50Mi' } },
        securityContext: { privileged: false, capabilities: { add: ['NET_ADMIN', 'NET_RAW'] } },
        volumeMounts: [
          mount('run', '/run/flannel'),
          mount('cni-config', cniConfigDirectory),
          settings,
          mount('xtables-lock', '/run/xtables.lock'),
        ],
      },
    ],
    volumes: [
      hostPath('run', '/run/flannel', 'DirectoryOrCreate'),
      hostPath('cni-bin', layout.cniBin, 'DirectoryOrCreate'),
      hostPath('cni-config', cniConfigDirectory, 'DirectoryOrCreate'),
      { name: 'settings', configMap: { name: 'kube-flannel-cfg' } },
      hostPath('xtables-lock', '/run/xtables.lock', 'FileOrCreate'),
    ],
  };
}
