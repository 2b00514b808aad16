import { z } from 'zod';
import { namespace as namespaceName, partName } from '../../../model/scalars.ts';
import { setting } from '../../../model/setting.ts';
import type { StepKind } from '../../../plan/step-kind.ts';
import type { Port } from '../../component.ts';
import { flannelPort, fromBundle, network, removeFiles, removeInterfaces } from '../network.ts';

const podNetwork: StepKind = {
  title: 'network-manifest',
  label: { en: 'pod network (custom manifest)', zh: 'Pod 网络（自备清单）' },
};
const traffic = { en: 'traffic between pods', zh: 'Pod 之间的通信' };
const ports = z
  .string()
  .regex(/^(((tcp|udp)\/[1-9]\d{0,4}|ipip)(, ?((tcp|udp)\/[1-9]\d{0,4}|ipip))*)?$/)
  .refine((text) => parsePorts(text).every(({ port }) => port <= 65_535));

/**
 * The bridges and tunnels of known CNIs. A stale interface keeps its address, so pods would not start once the host has
 * another pod CIDR.
 */
const knownNics = ['cni0', 'flannel.1', 'vxlan.calico', 'weave', 'vxlan-6784', 'kube-bridge', 'cilium_vxlan', 'cilium_host'];

/** Any other pod network: the user's own manifest, applied as it is. */
export const manifest = network({
  id: 'manifest',
  schema: z.strictObject({
    kind: z.literal('manifest'),
    file: setting(partName, { about: { en: 'the manifest’s file name in the bundle', zh: '离线包中的清单' } }),
    configuration: setting(partName, {
      about: {
        en: 'the file that the manifest writes into `/etc/cni/net.d`, such as `10-weave.conflist`',
        zh: '该清单写入 `/etc/cni/net.d` 的文件，例如 `10-weave.conflist`',
      },
    }),
    namespace: setting(namespaceName.default('kube-system'), {
      about: { en: 'the namespace of the CNI’s pods', zh: '其 Pod 所在的命名空间' },
    }),
    ports: setting(ports.default(''), {
      about: {
        en: 'the node-to-node ports that the CNI needs open in firewalls: `udp/8472, tcp/179`',
        zh: '节点之间需要放行的端口，用于防火墙：`udp/8472, tcp/179`',
      },
      mutability: { with: 'firewall' },
    }),
  }),
  name: { en: 'Custom CNI manifest', zh: '其他（使用自备清单）' },
  fields: {
    file: {
      label: { en: 'Manifest in the bundle', zh: '离线包中的清单文件名' },
      hint: {
        en: 'Add the file when you build the bundle. The manifest must use the pod CIDR set above.',
        zh: '制作离线包时加入该文件。其中的 Pod 网段必须与上面填写的一致。',
      },
    },
    configuration: {
      label: { en: 'CNI config file in /etc/cni/net.d', zh: '它在 /etc/cni/net.d 中的文件' },
      hint: {
        en: 'For example 10-weave.conflist; see the manifest for the name',
        zh: '例如 10-weave.conflist，名称可在清单中找到',
      },
    },
    namespace: { label: { en: 'Namespace of the CNI pods', zh: '其 Pod 所在的命名空间' }, advanced: true },
    ports: {
      label: { en: 'Ports between nodes', zh: '节点之间的端口' },
      hint: {
        en: 'Ports to open in firewalls, for example “udp/8472” or “tcp/179, ipip”',
        zh: '用于防火墙，例如：udp/8472，或 tcp/179, ipip',
      },
      advanced: true,
    },
  },
  images: [],
  steps: [podNetwork],
  nicPrefixes: ['cali', 'cilium', 'cni', 'flannel', 'kube-', 'lxc', 'tunl', 'vxlan', 'weave'],
  vxlanDevices: ['flannel.1', 'vxlan.calico', 'cilium_vxlan'],
  requires: {},
  resolve: ({ file, configuration, namespace, ports: nodePorts }) => ({
    programs: ['cni-bridge', 'cni-host-local', 'cni-loopback', 'cni-portmap'],
    ports: parsePorts(nodePorts),
    ...detectVxlanPort(nodePorts),
    ipip: nodePorts.includes('ipip'),
    modules: [],
    namespaces: namespace === 'kube-system' ? [] : [namespace],
    configuration,
    // removed from a host that leaves the cluster
    hostCleanup: [removeInterfaces(...knownNics), removeFiles('/etc/cni/net.d', configuration)],
    // removed before a restore gives the host another pod CIDR
    podCidrState: [removeInterfaces('cni0')],
    ...fromBundle(podNetwork, { file, changes: () => [] }),
  }),
});

/** The ports in a text such as `udp/8472, tcp/179, ipip`. */
function parsePorts(text: string): (Port & { readonly port: number })[] {
  return text.split(/, ?/).flatMap((one) => {
    const [protocol, port] = one.split('/');
    if (protocol !== 'tcp' && protocol !== 'udp') return [];
    return [{ protocol, port: Number(port), component: 'pod network', clients: { who: ['nodes'], why: traffic } }];
  });
}

/** Only the well-known ports show that a manifest uses VXLAN. */
function detectVxlanPort(text: string): { readonly vxlanPort?: number } {
  const found = parsePorts(text).find(({ protocol, port }) => protocol === 'udp' && [flannelPort, 4789].includes(port));
  return found ? { vxlanPort: found.port } : {};
}
