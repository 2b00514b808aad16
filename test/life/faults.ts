import { layout } from '../../shared/model/layout.ts';
import type { ProblemCode } from '../../shared/problems/problem.ts';
import type { Site } from './site.ts';

/** Something that breaks unnoticed. */
export interface Fault {
  readonly what: string;
  /** The finding that the health check must have. */
  readonly finding: { readonly code: ProblemCode; readonly host?: string };
  readonly plant: () => Promise<unknown>;
}

/** @param masters those that are in the cluster now */
export function faultOf(site: Site, masters: readonly string[], pick: number): Fault {
  const master = masters[pick % masters.length] ?? '';
  // the first has the edit, which a lost file would take with it
  const [, worker] = site.workers;
  const lost = (host: string, path: string, text?: ''): Fault => ({
    ...{ what: `${path} ${text === undefined ? 'deleted' : 'emptied'} on ${host}`, finding: { code: 'drift.file-lost', host } },
    plant: () => site.writeFile(host, path, text),
  });
  const unit = (host: string, verb: 'stop' | 'disable'): Fault => ({
    what: `systemctl ${verb} kubelet on ${host}`,
    finding: { code: verb === 'stop' ? 'drift.unit-stopped' : 'drift.unit-disabled', host },
    plant: () => site.systemctl(host, verb, layout.kubeletUnit),
  });
  const faults = [
    lost(master, `${layout.staticPods}/kube-scheduler.yaml`),
    lost(master, `${layout.staticPods}/keepalived.yaml`),
    lost(master, `${layout.staticPods}/kube-controller-manager.yaml`, ''),
    lost(worker, layout.kubeletConfig, ''),
    lost(worker, layout.containerdConfig),
    unit(worker, 'disable'),
    unit(master, 'stop'),
  ] as const;
  return faults[pick % faults.length] ?? faults[0];
}
