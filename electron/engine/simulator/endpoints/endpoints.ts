import type { SimulatedEndpoint } from './endpoint.ts';
import { keepalived } from './keepalived.ts';
import { nodeLocal } from './node-local.ts';

/** The kinds of endpoint that run on the hosts. Any other API address acts as a load balancer in front of the masters. */
export const endpoints: readonly SimulatedEndpoint[] = [keepalived, nodeLocal];

/** The simulated VIP behaviour of the endpoint kinds that use a VIP. */
export const vips = endpoints.flatMap(({ vip }) => vip ?? []);
