import { z } from 'zod';
import { addressOrName } from '../../../model/scalars.ts';
import { setting } from '../../../model/setting.ts';
import { endpoint, portSetting } from '../endpoint.ts';

/** An existing load balancer that Barque does not manage. */
export const external = endpoint({
  id: 'external',
  schema: z.strictObject({
    kind: z.literal('external'),
    address: setting(addressOrName, { about: { en: 'your load balancer address', zh: '已有负载均衡的地址' } }),
    port: portSetting,
  }),
  name: { en: 'External load balancer', zh: '已有负载均衡' },
  summary: {
    en: 'For sites that have a load balancer, such as F5 or a cloud provider’s. You add the masters as its backends.',
    zh: '现场已有 F5、云负载均衡等设备时选用。需自行将后端指向各 master。',
  },
  addressHint: { en: 'The load balancer’s IP address or DNS name', zh: '负载均衡的 IP 或域名' },
  fields: {},
  cleanupResources: [],
  images: [],
  steps: [],
  // the API servers always listen on 6443, whichever port the load balancer uses
  resolve: ({ address }) => ({ balancer: address, apiPort: 6443, steps: () => [] }),
});
