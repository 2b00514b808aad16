// Optional host setup before Kubernetes: one line each, with the name of its setting in the spec.
export { packages } from './preparation/os-packages/definition.ts';
export { time } from './preparation/time/definition.ts';
