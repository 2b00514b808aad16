// The kinds of applications that can be installed: one line each, with the name that the spec uses.
export { manifest } from './application/manifest/definition.ts';
export { chart } from './application/chart/definition.ts';
export { localPath as 'local-path' } from './application/local-path/definition.ts';
export { metallb } from './application/metallb/definition.ts';
export { nfs } from './application/nfs/definition.ts';
export { metricsServer as 'metrics-server' } from './application/metrics-server/definition.ts';
export { gateway } from './application/gateway/definition.ts';
export { monitoring } from './application/monitoring/definition.ts';
export { alerts } from './application/alerts/definition.ts';
export { velero } from './application/velero/definition.ts';
export { nvidia } from './application/nvidia/definition.ts';
