import { haproxyFiles } from '../../../../shared/components/load-balancer/haproxy.ts';
import { balancer } from '../../../../shared/components/endpoint/node-local/balancer.ts';
import { findContainer } from '../machine/containers.ts';
import type { SimulatedEndpoint } from './endpoint.ts';

/** Simulates the node-local API load balancer: an HAProxy on each worker. */
export const nodeLocal: SimulatedEndpoint = {
  containers: [balancer.name],
  configs: [{ ...haproxyFiles(balancer), pattern: / string "(\w+) up"/ }],
  proxiesLoopback: (machine) => findContainer(machine, balancer.name) !== undefined,
};
