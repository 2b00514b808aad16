// The optional host setup that runs before Kubernetes is installed. Each export is named after its setting in the spec.
export { packages } from './preparation/os-packages/definition.ts';
export { time } from './preparation/time/definition.ts';
