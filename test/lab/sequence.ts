import type { Played } from './play.ts';
import type { EtcdTopology, SharingScenario } from './scenarios/shared-cluster.ts';
import type { Scenario, Stage } from './scenarios/stage.ts';

/** What a sequence of scenarios does with a lab. */
export interface LabDriver<C> {
  /** Runs a scenario, and leaves its nodes as they are. */
  readonly run: (scenario: Scenario) => Promise<Played>;
  /** Deploys the standard cluster, with a workspace that lasts until `clear`. */
  readonly deploy: (stage: Stage, etcd: EtcdTopology) => Promise<C>;
  /** Whether a cluster that a scenario has used is fit for the next one. */
  readonly isHealthy: (cluster: C) => Promise<boolean>;
  /** The same cluster, whose commands end with this stage. */
  readonly bind: (stage: Stage, cluster: C) => C;
  /** Removes all nodes. */
  readonly clear: () => Promise<void>;
}

export interface SequenceOptions {
  /** Ends at the first failure, and leaves its nodes running. */
  readonly keep: boolean;
  readonly signal: AbortSignal;
  /** Asked just before each scenario. */
  readonly skips: (scenario: Scenario) => Promise<boolean>;
  readonly onPlayed: (scenario: Scenario, played: Played, reusedCluster: boolean) => void;
}

/** Plays scenarios in their order. One that passes and leaves the standard cluster healthy hands it on to the next. */
export async function playSequence<C>(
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
    const played = await lab.run({ ...scenario, run });
    onPlayed(scenario, played, reuses);
    if (keep && !played.passed) return;
    if (!played.passed || shares?.leaves !== 'healthy') await clear();
  }
  if (shared.held !== undefined) await clear();
}
