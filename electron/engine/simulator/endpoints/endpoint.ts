import type { PracticeCluster } from '../cluster/cluster.ts';
import type { Machine } from '../machine/machine.ts';

export interface Vip {
  readonly address: string;
  readonly prefix: string;
  readonly nic: string;
}

/** A configuration file of the API endpoint's software, such as Keepalived or HAProxy. */
export interface EndpointConfig {
  /** The path of the configuration file. */
  readonly config: string;
  /** The path of the file to which the container's health check writes the revision (a hash) of the loaded configuration. */
  readonly revision: string;
  /** Finds the revision in the configuration. */
  readonly pattern: RegExp;
}

/** How a kind of API endpoint behaves on simulated hosts. Each kind recognises its hosts by their files and containers. */
export interface SimulatedEndpoint {
  /** The names of the endpoint's static pods, which reload `configs` on SIGHUP. */
  readonly containers: readonly string[];
  readonly configs: readonly EndpointConfig[];
  /** Images that Barque builds itself, for the practice bundle. */
  readonly images?: readonly string[];
  /** Whether a machine forwards API requests for 127.0.0.1 to the masters. */
  readonly proxiesLoopback?: (machine: Machine) => boolean;
  readonly vip?: {
    /** The VIPs that a machine is configured for: two while the VIP is being changed. */
    readonly read: (machine: Machine) => readonly Vip[];
    /** Elects the machine that receives the VIP's traffic. */
    readonly elect: (cluster: PracticeCluster) => Machine | undefined;
    /** Whether a machine has the VIP on its NIC; in a split brain, several do. */
    readonly isAssigned: (cluster: PracticeCluster, machine: Machine) => boolean;
  };
}

/** Writes the loaded revisions, as the health checks do after a start and after a reload. */
export function recordRevisions({ files }: Machine, configs: readonly EndpointConfig[]): void {
  for (const { config, revision, pattern } of configs) {
    const [, loaded] = pattern.exec(files.text(config) ?? '') ?? [];
    if (loaded !== undefined) files.write(revision, 0o644, `${loaded}\n`);
  }
}
