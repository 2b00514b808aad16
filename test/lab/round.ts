import type { Result, Results } from './result.ts';
import type { SharingScenario } from './scenarios/shared-cluster.ts';

// Which scenarios a run plays, and in which order. Nothing here touches a lab.

type Planned = SharingScenario<never>;

/** Variants of one behaviour, of which a round plays at most one. */
export type Variants<S> = readonly S[];
/** The scenarios of each area of behaviour. */
export type Areas<S> = Readonly<Record<string, readonly Variants<S>[]>>;

/** The estimated time that a round is filled to. The rest of `roundLimitSeconds` is for failures and slow runs. */
const roundSeconds = 165 * 60;
export const roundLimitSeconds = 3 * 60 * 60;
/** What a scenario saves on a cluster that is already deployed. */
const deploymentSeconds = 80;
/** Within a time limit, a scenario is only started if it could take so much longer than it did. */
const slowdown = 1.5;
/** The same deployment takes 68 to 330 s on different machines, so a scenario's whole duration cannot tell a hang. */
const hangFactor = 4;

/** The exit status of `--prepare` on a machine that cannot run the lab. */
export const labUnavailableStatus = 77;

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

/** The name of the scenario that `name` is a part of, or `name` itself. */
export const wholeName = (name: string): string => name.replace(/\/.*/, '');

/** Sorts in the order of time. */
export const finishedAt = (result: Result | undefined): string => result?.finished ?? result?.date ?? '';

/** How long a scenario takes with its own deployment. A failed run does not tell: it ends early, or waits for a time limit. */
export function estimateSeconds({ name, minutes, expectedSeconds }: Planned, results: Results): number {
  const last = results[name];
  if (last?.passed) return last.seconds + (last.reusedCluster ? deploymentSeconds : 0);
  return expectedSeconds ?? (minutes * 60) / 3;
}

/**
 * The order of playing. The first scenario stays first. Those that share a cluster follow, by topology, and those that change it last;
 * then all others.
 */
export function inPlayingOrder<S extends Planned>(scenarios: readonly S[]): S[] {
  const rank = (scenario: S): number => {
    const { shares } = scenario;
    if (shares === undefined) return scenario === scenarios[0] ? 0 : 5;
    return (shares.etcd === 'external' ? 1 : 3) + (shares.leaves === 'healthy' ? 0 : 1);
  };
  return scenarios.toSorted((a, b) => rank(a) - rank(b));
}

/** How long these scenarios take together, if all pass. */
export function totalSeconds(scenarios: readonly Planned[], results: Results): number {
  const seconds = inPlayingOrder(scenarios).map((scenario, at, all) => {
    const before = all[at - 1]?.shares;
    const reuses = before?.leaves === 'healthy' && before.etcd === scenario.shares?.etcd;
    return estimateSeconds(scenario, results) - (reuses ? deploymentSeconds : 0);
  });
  return sum(seconds);
}

/**
 * Chooses a round: one scenario of every area, and then others while the time lasts. Those that failed come first, then those that never
 * ran, then those that ran longest ago.
 */
export function chooseRound<S extends Planned>(areas: Areas<S>, results: Results, maxSeconds?: number): S[] {
  const [seconds, limit] = [maxSeconds ?? roundSeconds, maxSeconds ?? roundLimitSeconds];
  const all = Object.entries(areas).flatMap(([area, behaviours]) =>
    behaviours.flatMap((variants) => variants.map((scenario) => ({ area, variants, scenario }))),
  );
  const urgency = ({ name }: S): string => {
    const last = results[name];
    return `${last?.passed === false ? 0 : 1} ${finishedAt(last)}`;
  };
  const queue = all.toSorted((a, b) => urgency(a.scenario).localeCompare(urgency(b.scenario), 'en'));
  const shortest = (area: string): number =>
    Math.min(...all.filter((one) => one.area === area).map(({ scenario }) => estimateSeconds(scenario, results)));
  const chosen: typeof all = [];
  const totalWith = (scenario: S): number => totalSeconds([...chosen.map((one) => one.scenario), scenario], results);
  const open = new Set(all.map(({ area }) => area));
  for (const one of queue) {
    if (!open.has(one.area)) continue;
    const reserved = sum([...open].filter((area) => area !== one.area).map(shortest));
    const isShortest = estimateSeconds(one.scenario, results) === shortest(one.area);
    // the most urgent one may use the margin, or a long scenario would never fit
    if (!isShortest && totalWith(one.scenario) + reserved > (one === queue[0] ? limit : seconds)) continue;
    chosen.push(one);
    open.delete(one.area);
  }
  for (const one of queue)
    if (!chosen.some(({ variants }) => variants === one.variants) && totalWith(one.scenario) <= seconds) chosen.push(one);
  return inPlayingOrder(all.filter((one) => chosen.includes(one)).map(({ scenario }) => scenario));
}

/** The scenarios that have no result at this commit. A failure is a result. */
export const remainingAt = <S extends Planned>(commit: string, scenarios: readonly S[], results: Results): S[] =>
  scenarios.filter(({ name }) => results[name]?.commit !== commit);

/** The scenarios that have not passed, with everything committed, at one of these commits (full hashes). */
export const withoutPassAt = <S extends Planned>(commits: readonly string[], scenarios: readonly S[], results: Results): S[] =>
  scenarios.filter(({ name }) => {
    const last = results[name];
    return !(last?.passed && commits.some((commit) => commit.startsWith(last.commit)));
  });

/** Only rounds and `--record` write `finished`. Other results do not show that a scenario passes without help. */
export const hasPassedUnattended = (result: Result | undefined): boolean =>
  result?.passed === true && result.finished !== undefined;

/** The scenarios that a run with a time limit tries: those that passed last time and whose code has changed, shortest first. */
export function candidatesWithin<S extends Planned>(
  scenarios: readonly S[],
  results: Results,
  hasChanged: (name: string) => boolean,
): S[] {
  const passed = ({ name }: S): boolean => hasPassedUnattended(results[name]);
  return scenarios
    .filter((scenario) => passed(scenario) && hasChanged(scenario.name))
    .sort((a, b) => estimateSeconds(a, results) - estimateSeconds(b, results));
}

/** The time that must be left for a scenario to be started. */
export const neededSeconds = (scenario: Planned, results: Results): number =>
  Math.ceil(estimateSeconds(scenario, results) * slowdown);

/** Whether a scenario that the time limit has ended was stuck in one step, and not just slow. */
export const hasHung = (scenario: Planned, results: Results, silentSeconds: number): boolean =>
  silentSeconds > hangFactor * estimateSeconds(scenario, results);
