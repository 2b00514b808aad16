// The available pod networks: one line each, with the name that the spec uses.
export { calico } from './network/calico/definition.ts';
export { canal } from './network/canal/definition.ts';
export { cilium } from './network/cilium/definition.ts';
export { flannel } from './network/flannel/definition.ts';
export { manifest } from './network/manifest/definition.ts';
