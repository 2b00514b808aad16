import { readFileSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { cgroupVersion } from '../lab/container.ts';
import type { Lab, LabNode } from '../lab/lab.ts';
import { computeCost, type Cost, type Sample, sum } from './critical-path.ts';
import { seconds } from './figures.ts';

export const samplePeriodMs = 200;

/** Where each version of cgroups counts processor time. */
const accounting = {
  1: { mount: '/sys/fs/cgroup/cpuacct', file: 'cpuacct.usage', pattern: /^(\d+)/, perSecond: 1e9 },
  2: { mount: '/sys/fs/cgroup', file: 'cpu.stat', pattern: /^usage_usec (\d+)/m, perSecond: 1e6 },
} as const;

/** Milliseconds since the epoch. */
export const clock = (): number => performance.timeOrigin + performance.now();

export interface Sampled<T> {
  readonly result: T;
  /** In ms since the epoch. */
  readonly startedAt: number;
  readonly samples: readonly Sample[];
  /** The cost up to this second; by default of the whole work. */
  readonly costUntil: (second?: number) => Cost;
}

/**
 * Samples the processor time of the nodes and of the operator during the work.
 * @param work gets a command prefix; a command that starts with it counts as the operator, with all its child processes
 */
export async function sampleCpuUsage<T>(
  lab: Lab,
  nodes: readonly LabNode[],
  work: (launcher: readonly [string, ...string[]]) => Promise<T>,
): Promise<Sampled<T>> {
  const { mount, file, pattern, perSecond } = accounting[cgroupVersion()];
  // below the lab's cgroup, so that `down` removes it
  const operator = join(mount, lab.net, 'operator');
  await mkdir(operator, { recursive: true });
  const groups = [
    ...nodes.map(({ name }) => [name, join(mount, lab.net, `lxc.payload.${name}`)] as const),
    ['operator', operator] as const,
  ];
  const readSeconds = (group: string) => Number(pattern.exec(readFileSync(join(group, file), 'utf8'))?.[1]) / perSecond;
  const samples: Sample[] = [];
  const startedAt = clock();
  const takeSample = () => {
    const used = Object.fromEntries(groups.map(([host, group]) => [host, readSeconds(group)]));
    samples.push({ at: (clock() - startedAt) / 1000, used });
  };
  takeSample();
  const timer = setInterval(takeSample, samplePeriodMs);
  try {
    const result = await work(['sh', '-c', 'echo $$ >"$0" && exec "$@"', join(operator, 'cgroup.procs')]);
    takeSample();
    const end = samples.at(-1)?.at ?? 0;
    return { result, startedAt, samples, costUntil: (second = end) => computeCost(samples, availableParallelism(), second) };
  } finally {
    clearInterval(timer);
  }
}

export function formatCost({ wall, criticalPath, criticalPathIfParallel, cpu }: Cost): string {
  const hosts = Object.entries(cpu).map(([host, time]) => `${host} ${seconds(time)}`);
  return [
    `        wall time ${seconds(wall)}; critical path ${seconds(criticalPath)} (${seconds(criticalPathIfParallel)} if all work were parallel)`,
    `        processor time ${seconds(sum(Object.values(cpu)))}: ${hosts.join(', ')}`,
  ].join('\n');
}
