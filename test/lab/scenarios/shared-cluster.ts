import { deploy } from './deploy.ts';
import type { Cluster } from './verify-cluster.ts';
import type { Scenario, Stage } from './stage.ts';

export type EtcdTopology = 'external' | 'stacked';

/** A scenario's use of the standard cluster: three masters and a worker, as `deploy` makes them by default. */
export interface Sharing<C = Cluster> {
  readonly etcd: EtcdTopology;
  /** `healthy`: after a pass it has the standard spec, and nothing that disturbs another scenario. `changed`: it is not used again. */
  readonly leaves: 'healthy' | 'changed';
  readonly run: (stage: Stage, cluster: C) => Promise<void>;
}

/** A scenario that can reuse a cluster that is already deployed. */
export interface SharingScenario<C = Cluster> extends Scenario {
  readonly shares?: Sharing<C>;
}

/** The part of a scenario that runs on the standard cluster. */
export const onStandardCluster = (
  etcd: EtcdTopology,
  leaves: Sharing['leaves'],
  run: Sharing['run'],
): Pick<SharingScenario, 'run' | 'shares'> => ({
  shares: { etcd, leaves, run },
  run: async (stage) => run(stage, await deploy(stage, { etcd })),
});
