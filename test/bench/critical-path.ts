/** The processor seconds that each host has used so far, `at` seconds after the start of a run. */
export interface Sample {
  readonly at: number;
  readonly used: Readonly<Record<string, number>>;
}

/** What a run has cost, in seconds. */
export interface Cost {
  readonly wall: number;
  /** The estimated duration if each host had processors of its own. */
  readonly criticalPath: number;
  /** The same estimate if each host's work could also be spread over all of its processors. */
  readonly criticalPathIfParallel: number;
  /** Processor time, by host. */
  readonly cpu: Readonly<Record<string, number>>;
}

/** Hosts that together use this share of the machine are taken to delay each other. The kernel and the observers use some of the rest. */
export const saturatedShare = 0.8;

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

/**
 * The cost of a run up to the second `until`. On the critical path, an interval in which the hosts saturated the machine counts as
 * the processor time of its busiest host, and at most as its length. Other intervals count in full.
 */
export function computeCost(samples: readonly Sample[], processors: number, until: number): Cost {
  const cpu: Record<string, number> = {};
  let [criticalPath, criticalPathIfParallel] = [until, until];
  for (const [index, end] of samples.entries()) {
    const start = samples[index - 1];
    if (start === undefined || start.at >= until || end.at <= start.at) continue;
    const length = Math.min(end.at, until) - start.at;
    const fraction = length / (end.at - start.at);
    const used = Object.entries(end.used).map(([host, total]) => [host, (total - (start.used[host] ?? 0)) * fraction] as const);
    for (const [host, time] of used) cpu[host] = (cpu[host] ?? 0) + time;
    const times = used.map(([, time]) => time);
    if (sum(times) < saturatedShare * processors * length) continue;
    const busiest = Math.max(...times);
    criticalPath -= Math.max(0, length - busiest);
    criticalPathIfParallel -= Math.max(0, length - busiest / processors);
  }
  return { wall: until, criticalPath, criticalPathIfParallel, cpu };
}

/** The cost of runs that follow each other. */
export function addCosts(costs: readonly Cost[]): Cost {
  const total = (figure: (cost: Cost) => number) => sum(costs.map(figure));
  const hosts = new Set(costs.flatMap(({ cpu }) => Object.keys(cpu)));
  return {
    wall: total(({ wall }) => wall),
    criticalPath: total(({ criticalPath }) => criticalPath),
    criticalPathIfParallel: total(({ criticalPathIfParallel }) => criticalPathIfParallel),
    cpu: Object.fromEntries([...hosts].map((host) => [host, total(({ cpu }) => cpu[host] ?? 0)])),
  };
}
