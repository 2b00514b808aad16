// The available endpoints: one line each, with the name that the spec uses.
export { keepalived } from './endpoint/keepalived/definition.ts';
export { external } from './endpoint/external/definition.ts';
export { nodeLocal as 'node-local' } from './endpoint/node-local/definition.ts';
export { lvs } from './endpoint/lvs/definition.ts';
