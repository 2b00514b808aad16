// The ways to provide the control plane endpoint (a VIP or a load balancer), each exported under its name in the spec.
export { keepalived } from './endpoint/keepalived/definition.ts';
export { external } from './endpoint/external/definition.ts';
export { nodeLocal as 'node-local' } from './endpoint/node-local/definition.ts';
export { lvs } from './endpoint/lvs/definition.ts';
