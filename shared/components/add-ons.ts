// The tools that every cluster gets in addition to Kubernetes: one line each.
export { helm } from './add-on/helm/definition.ts';
