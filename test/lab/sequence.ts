import type { ScenarioOutcome } from './play.ts';
import type { EtcdTopology, SharingScenario } from './scenarios/shared-cluster.ts';
import type { Scenario, Stage } from './scenarios/stage.ts';

/** The lab operations that a sequence of scenarios needs. */
export interface LabDriver<C> {
  /** Runs a scenario, and leaves its nodes as they are. */
  readonly run: (scenario: Scenario) => Promise<ScenarioOutcome>;
  /** Deploys the standard cluster, with a workspace that lasts until `clear`. */
  readonly deploy: (stage: Stage, etcd: EtcdTopology) => Promise<C>;
  /** Whether the next scenario can reuse a cluster. */
  readonly isHealthy: (cluster: C) => Promise<boolean>;
  /** Binds a cluster to a stage, so that its commands are aborted with that stage. */
  readonly bind: (stage: Stage, cluster: C) => C;
  /** Removes all nodes. */
  readonly clear: () => Promise<void>;
}

export interface SequenceOptions {
  /** Ends at the first failure, and leaves its nodes running. */
  readonly keep: boolean;
  readonly signal: AbortSignal;
  /** Whether to skip a scenario. Called just before it would run. */
  readonly skips: (scenario: Scenario) => Promise<boolean>;
  readonly onPlayed: (scenario: Scenario, outcome: ScenarioOutcome, reusedCluster: boolean) => void;
}

/** Runs scenarios in order. If one passes and leaves the standard cluster healthy, the next one reuses that cluster. */
export async function runSequence<C>(
  scenarios: readonly SharingScenario<C>[],
  lab: LabDriver<C>,
  { keep, signal, skips, onPlayed }: SequenceOptions,
): Promise<void> {
  const shared: { held?: { readonly etcd: EtcdTopology; readonly cluster: C } } = {};
  const clear = async (): Promise<void> => {
    delete shared.held;
    await lab.clear();
  };
  for (const scenario of scenarios) {
    if (signal.aborted) break;
    if (await skips(scenario)) continue;
    const { shares } = scenario;
    const { held } = shared;
    const reuses = held !== undefined && held.etcd === shares?.etcd && (await lab.isHealthy(held.cluster));
    if (held !== undefined && !reuses) await clear();
    const run = async (stage: Stage): Promise<void> => {
      if (shares === undefined) return scenario.run(stage);
      const cluster = reuses ? held.cluster : await lab.deploy(stage, shares.etcd);
      shared.held = { etcd: shares.etcd, cluster };
      return shares.run(stage, lab.bind(stage, cluster));
    };
    const outcome = await lab.run({ ...scenario, run });
    onPlayed(scenario, outcome, reuses);
    if (keep && !outcome.passed) return;
    if (!outcome.passed || shares?.leaves !== 'healthy') await clear();
  }
  if (shared.held !== undefined) await clear();
}
