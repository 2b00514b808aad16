import type { SimulatedEndpoint } from './endpoint.ts';
import { keepalived } from './keepalived.ts';
import { nodeLocal } from './node-local.ts';
import { etcdBalancer, etcdBalancerFiles } from '../../../../shared/components/etcd-balancer/balancer.ts';

/** The kinds of endpoint that run on the hosts. Any other API address acts as a load balancer in front of the masters. */
const forEtcd: SimulatedEndpoint = {
  containers: [etcdBalancer.name],
  configs: [{ ...etcdBalancerFiles, pattern: / string "(\w+) up"/ }],
};

export const endpoints: readonly SimulatedEndpoint[] = [keepalived, nodeLocal, forEtcd];

/** The simulated VIP behaviour of the endpoint kinds that use a VIP. */
export const vips = endpoints.flatMap(({ vip }) => vip ?? []);
