import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { run } from '../lab/command.ts';
import { condaForge, condaForgePath } from '../lab/kit/recipes.ts';
import { bundle, down, labSpec, type LabNode } from '../lab/lab.ts';
import { packOfflineFiles } from '../lab/offline-files.ts';
import { describeExit } from '../lab/scenarios/barque.ts';
import type { Stage } from '../lab/scenarios/stage.ts';
import { type Upgradable, deployForUpgrade } from '../lab/scenarios/upgrade/upgrade.ts';
import { files } from '../lab/settings.ts';
import { formatCost, sampleCpuUsage } from './cpu-usage.ts';
import { addCosts, type Cost, sum } from './critical-path.ts';
import { formatRatio, median, row, seconds, table } from './figures.ts';
import { buildSpans } from './spans.ts';
import type { Tool } from './table/part.ts';

// conda-forge's builds are independent of Barque, and save an hour of compiling
const from = condaForge.kubernetes;
const clusterOptions = { masters: 3, workers: 2, etcd: 'stacked', as: 'root' } as const;
const allCases = [
  { what: 'one minor', minors: 1, to: condaForgePath[0], goal: 0.7 },
  { what: 'three minors', minors: 3, to: condaForgePath[2], goal: 0.4 },
] as const;

export interface UpgradeOptions {
  readonly runs: number;
  readonly tools: readonly Tool[];
  /** By default both one and three. */
  readonly minors: number | undefined;
  /** Runs `barque upgrade --stage` first. */
  readonly isStaged: boolean;
}

/** One upgrade by one tool. */
interface Upgrade {
  readonly tool: Tool;
  readonly minors: number;
  /** Including the staging. */
  readonly cost: Cost;
  /** The seconds for sending and importing images, if that was timed apart. */
  readonly staging: number | undefined;
}

/**
 * Compares `barque upgrade` with a script that follows kubeadm's procedure, each on a new cluster with the same service. A run that
 * fails does not stop the others.
 */
export const upgrade =
  ({ runs, tools, minors, isStaged }: UpgradeOptions) =>
  async (stage: Stage): Promise<void> => {
    const cases = allCases.filter((one) => minors === undefined || one.minors === minors);
    const longest = cases.at(-1) ?? allCases[1];
    const upgrades: Upgrade[] = [];
    for (let time = 1; time <= runs; time++) {
      if (tools.includes('script'))
        await onNewCluster(stage, `script, run ${time}`, longest.to, async (scoped, { nodes }) => {
          // its first minor version is also the case of one
          const [costs, stagings]: [Cost[], number[]] = [[], []];
          for (const version of condaForgePath.slice(0, longest.minors)) {
            const { cost, staging } = await upgradeByScript(scoped, nodes, version);
            costs.push(cost);
            stagings.push(staging);
            upgrades.push({ tool: 'script', minors: costs.length, cost: addCosts(costs), staging: sum(stagings) });
          }
        });
      for (const one of tools.includes('barque') ? cases : [])
        await onNewCluster(stage, `barque, ${one.what}, run ${time}`, one.to, async (scoped, cluster) => {
          const staged = isStaged ? [await upgradeByBarque(scoped, cluster, '--stage')] : [];
          const cost = addCosts([...staged, await upgradeByBarque(scoped, cluster)]);
          upgrades.push({ tool: 'barque', minors: one.minors, cost, staging: staged[0]?.wall });
        });
    }
    for (const { what, minors: count, goal } of cases)
      stage.say(
        `\n${formatReport(
          what,
          upgrades.filter((one) => one.minors === count),
          goal,
        )}`,
      );
  };

/** Also removes the directories of the work at once: each has a bundle, and the nodes need free disk space. */
async function onNewCluster(
  stage: Stage,
  title: string,
  to: string,
  work: (stage: Stage, cluster: Upgradable) => Promise<void>,
): Promise<void> {
  const directories: string[] = [];
  const directory = async () => {
    const path = await stage.directory();
    directories.push(path);
    return path;
  };
  const scoped = { ...stage, directory };
  await stage.check(title, async () => {
    try {
      await work(scoped, await deployForUpgrade(scoped, from, to, clusterOptions));
    } finally {
      await down(stage.lab);
      await Promise.all(directories.map((path) => rm(path, { recursive: true, force: true })));
    }
  });
}

const upgradeByBarque = ({ lab, step, say }: Stage, { nodes, operator, path }: Upgradable, ...flags: string[]): Promise<Cost> =>
  step(['barque upgrade', ...flags].join(' '), async () => {
    const { result, startedAt, costUntil } = await sampleCpuUsage(
      lab,
      nodes,
      (launcher) => operator.operate(['upgrade', ...flags, '-b', path], { launcher }).ended,
    );
    const slow = buildSpans(result.events, startedAt).filter((span) => span.to - span.from > 2);
    say(
      table([row('', 'from', 'took'), ...slow.map((span) => row(span.what, seconds(span.from), seconds(span.to - span.from)))]),
    );
    if (result.status !== 0) throw new Error(describeExit(result));
    say(formatCost(costUntil()));
    return costUntil();
  });

async function upgradeByScript(
  stage: Stage,
  nodes: readonly LabNode[],
  version: string,
): Promise<{ cost: Cost; staging: number }> {
  const { lab, signal, say } = stage;
  const offlineFiles = await packOfflineFiles(
    stage,
    version,
    await bundle(lab, version, say, signal),
    labSpec(nodes, { kubernetes: version }),
  );
  const nodeArgs = (role: LabNode['role']) =>
    nodes.filter((node) => node.role === role).map((node) => `${node.name}=${node.addresses[0] ?? ''}`);
  const argv = [join(import.meta.dirname, 'kubeadm-upgrade'), version, ...nodeArgs('master'), '--', ...nodeArgs('worker')];
  const env = { NET: lab.net, KEY: files.key(lab), OFFLINE_FILES: offlineFiles };
  return stage.step(`script, to ${version}`, async () => {
    const { result: output, costUntil } = await sampleCpuUsage(lab, nodes, ([command, ...prefix]) =>
      run(command, [...prefix, ...argv], { env, signal }),
    );
    say(`${output}${formatCost(costUntil())}`);
    return { cost: costUntil(), staging: Number(/^(\d+) s +staged$/m.exec(output)?.[1]) };
  });
}

/** The medians of one case. The goal applies to the whole time, because the script's time includes its staging too. */
function formatReport(what: string, upgrades: readonly Upgrade[], goal: number): string {
  const line = (label: string, figure: (one: Upgrade) => number | undefined, limit?: number) => {
    const runsOf = (tool: Tool) => upgrades.flatMap((one) => (one.tool === tool ? (figure(one) ?? []) : []));
    const cell = (runs: readonly number[]) => (runs.length === 0 ? '' : `${seconds(median(runs))} (of ${runs.length})`);
    return row(label, cell(runsOf('barque')), cell(runsOf('script')), formatRatio(runsOf('barque'), runsOf('script'), limit));
  };
  const hosts = Object.keys(upgrades[0]?.cost.cpu ?? {});
  return table([
    row(`${what}, medians`, 'barque', 'script', 'ratio'),
    line('wall time', ({ cost }) => cost.wall, goal),
    line('  staging', ({ staging }) => staging),
    line('  maintenance window', ({ cost, staging }) => (staging === undefined ? undefined : cost.wall - staging)),
    line('critical path', ({ cost }) => cost.criticalPath),
    ...hosts.map((host) => line(`processor time, ${host}`, ({ cost }) => cost.cpu[host])),
  ]);
}
