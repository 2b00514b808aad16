import type { ScenarioOutcome } from './play.ts';
import type { ClusterScenario, EtcdTopology } from './scenarios/standard-cluster.ts';
import type { Scenario, Stage } from './scenarios/stage.ts';

/** A deployed cluster whose nodes are off. */
export interface Snapshot<C> {
  /** Boots a copy of it, with a copy of its workspace. */
  readonly start: (stage: Stage) => Promise<C>;
  readonly remove: () => Promise<void>;
}

/** The lab operations that a sequence of scenarios needs. */
export interface LabDriver<C> {
  /** Runs a scenario, and leaves its nodes as they are. */
  readonly run: (scenario: Scenario) => Promise<ScenarioOutcome>;
  /** Deploys the standard cluster, and leaves no node running. */
  readonly takeSnapshot: (stage: Stage, etcd: EtcdTopology) => Promise<Snapshot<C>>;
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

/** Runs scenarios in order. Neighbours with the same standard cluster start from one snapshot, which takes gigabytes and ends with them. */
export async function runSequence<C>(
  scenarios: readonly ClusterScenario<C>[],
  lab: LabDriver<C>,
  { keep, signal, skips, onPlayed }: SequenceOptions,
): Promise<void> {
  const held: { snapshot?: Snapshot<C> } = {};
  const removeSnapshot = async (): Promise<void> => {
    await held.snapshot?.remove();
    delete held.snapshot;
  };
  for (const [at, scenario] of scenarios.entries()) {
    if (signal.aborted) break;
    const { standard } = scenario;
    if (standard?.etcd !== scenarios[at - 1]?.standard?.etcd) await removeSnapshot();
    if (await skips(scenario)) continue;
    const reuses = held.snapshot !== undefined;
    const run = async (stage: Stage): Promise<void> => {
      if (standard === undefined || !(reuses || standard.etcd === scenarios[at + 1]?.standard?.etcd)) return scenario.run(stage);
      held.snapshot ??= await lab.takeSnapshot(stage, standard.etcd);
      return standard.run(stage, await held.snapshot.start(stage));
    };
    const outcome = await lab.run({ ...scenario, run });
    onPlayed(scenario, outcome, reuses);
    if (keep && !outcome.passed) break;
    await lab.clear();
  }
  await removeSnapshot();
}
