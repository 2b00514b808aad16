import { z } from 'zod';
import { tags } from '../../../catalog/releases.ts';
import { withFormat } from '../../../model/format.ts';
import { addressRange } from '../../../model/scalars.ts';
import { setting } from '../../../model/setting.ts';
import { withContainer } from '../../bundled-manifest.ts';
import type { Clients } from '../../component.ts';
import { application } from '../application.ts';
import { applyObjects, fromManifest } from '../from-manifest.ts';

// Sources: config/manifests/metallb-native.yaml and speaker/main.go of metallb/metallb; https://metallb.io/configuration/

const file = 'metallb-native.yaml';
const speakers: Clients = {
  who: ['nodes'],
  why: { en: 'MetalLB: elects the node that announces each address', zh: 'MetalLB：决定由哪个节点响应某个地址' },
};

/** Addresses for services of the type LoadBalancer. One node at a time answers ARP for each, so no router has to know them. */
export const metallb = application({
  id: 'metallb',
  schema: z.strictObject({
    kind: z.literal('metallb'),
    addresses: setting(z.array(addressRange, withFormat('filledList')).min(1, withFormat('filledList')), {
      about: {
        en: 'free IPs in the nodes’ subnet for LoadBalancer Services, as ranges or CIDRs; with dual stack, also IPv6 ones',
        zh: '节点所在网段中供 LoadBalancer 服务使用的空闲地址，写成范围或网段；双栈集群也可填写 IPv6 地址',
      },
    }),
  }),
  name: { en: 'LoadBalancer Services (MetalLB)', zh: 'LoadBalancer 服务的地址（MetalLB）' },
  fields: {
    addresses: {
      label: { en: 'Address pool', zh: '可分配的地址' },
      hint: {
        en: "Free IPs in the nodes' subnet, such as 10.0.0.200-10.0.0.220",
        zh: '节点所在网段中的空闲地址，例如 10.0.0.200-10.0.0.220',
      },
    },
  },
  images: [],
  steps: [],
  addOn: {
    requires: {},
    manifests: [
      {
        url: `https://raw.githubusercontent.com/metallb/metallb/${tags.metallb}/config/manifests/${file}`,
        licence: 'Apache-2.0',
      },
    ],
  },
  resolve: ({ addresses }) => {
    const part = fromManifest({
      file,
      // kubeadm excludes masters from load balancers; where they are the only nodes, no speaker would answer ARP
      changes: () => [withContainer('speaker', 'speaker', { variables: {}, args: ['--ignore-exclude-lb'] })],
    });
    const header = { apiVersion: 'metallb.io/v1beta1', metadata: { name: 'barque', namespace: 'metallb-system' } };
    const pool = applyObjects(
      'metallb-pool.yaml',
      { ...header, kind: 'IPAddressPool', spec: { addresses, avoidBuggyIPs: true } },
      { ...header, kind: 'L2Advertisement', spec: { ipAddressPools: [header.metadata.name] } },
    );
    return {
      ...part,
      addresses,
      apiClients: ['controller', 'speaker'].map((container) => ({ namespace: header.metadata.namespace, container })),
      ports: [
        { protocol: 'tcp', port: 7472, component: 'metallb' },
        { protocol: 'tcp', port: 7946, component: 'metallb', clients: speakers },
        { protocol: 'udp', port: 7946, component: 'metallb', clients: speakers },
      ],
      // the API accepts the pool only once MetalLB's controller answers
      resources: (context) => [...part.resources(context), pool],
    };
  },
});
