import { deploy } from './deploy.ts';
import type { Cluster } from './verify-cluster.ts';
import type { Scenario, Stage } from './stage.ts';

export type EtcdTopology = 'external' | 'stacked';

/** A scenario's use of the standard cluster: three masters and a worker, as `deploy` makes them by default. */
interface StandardUse<C> {
  readonly etcd: EtcdTopology;
  readonly run: (stage: Stage, cluster: C) => Promise<void>;
}

/** With `standard`, a scenario can start from a snapshot of a deployed cluster. */
export interface ClusterScenario<C = Cluster> extends Scenario {
  readonly standard?: StandardUse<C>;
}

/** The part of a scenario that runs on the standard cluster. */
export const onStandardCluster = (
  etcd: EtcdTopology,
  run: StandardUse<Cluster>['run'],
): Pick<ClusterScenario, 'run' | 'standard'> => ({
  standard: { etcd, run },
  run: async (stage) => run(stage, await deploy(stage, { etcd })),
});
