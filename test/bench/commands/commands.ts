// Times each command of the built program on practice hosts. That shows Barque's own work; the lab shows that of the nodes.
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { program } from '../../lab/scenarios/barque.ts';
import { readUsage, reportUsage, type Usage } from '../../lab/scenarios/usage.ts';
import { row, seconds, table } from '../figures.ts';
import { lengthenHistory, type Size, sizes, writeInputs } from './inputs.ts';
import { invocations } from './invocations.ts';

interface Cost extends Usage {
  readonly wall: number;
  /** The output, if the command failed. */
  readonly failure?: string;
}

function time(folder: string, line: string): Cost {
  const from = performance.now();
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--import', reportUsage, program, ...line.trim().split(' ')], {
    cwd: folder,
    env: { PATH: process.env['PATH'], HOME: folder, LANG: 'en_US.UTF-8' },
    stdio: ['ignore', 'pipe', 'pipe'],
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  return {
    wall: (performance.now() - from) / 1000,
    ...readUsage(stderr),
    ...(status !== 0 && { failure: (stdout + stderr).slice(-600) }),
  };
}

async function timeAll(size: Size, only: readonly string[] | undefined): Promise<Map<string, Cost>> {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'barque-bench-'));
  const workspace = join(folder.path, 'site.barque');
  await writeInputs(folder.path, size);
  const costs = new Map([['practice', time(folder.path, `practice --workers ${size.workers} --speed 1000 -w site.barque`)]]);
  await lengthenHistory(workspace, size);
  const newestBackup = (): string => readdirSync(join(workspace, 'backups')).sort().at(-1) ?? '';
  for (const [command, args] of invocations.filter(([name]) => only?.includes(name) ?? true))
    costs.set(command, time(folder.path, `${command} ${args.replace('BACKUP', newestBackup)}`));
  return costs;
}

/** Prints the costs, the worst first. @returns whether every command succeeded */
export async function benchmarkCommands(only: readonly string[] | undefined): Promise<boolean> {
  const [small, large] = [await timeAll(sizes.small, only), await timeAll(sizes.large, only)];
  const cells = (cost: Cost | undefined): string[] =>
    cost && cost.failure === undefined
      ? [seconds(cost.wall), seconds(cost.processorSeconds), `${Math.round(cost.peakMiB)} MiB`]
      : ['failed', '', ''];
  const rows = [...large]
    .sort(([, one], [, other]) => other.processorSeconds - one.processorSeconds)
    .map(([command, cost]) => row(command, ...cells(small.get(command)), ...cells(cost)));
  process.stdout.write(table([row('', 'small', 'processor', 'memory', 'large', 'processor', 'memory'), ...rows]));
  const failed = [...small, ...large].filter(([, { failure }]) => failure !== undefined);
  for (const [command, { failure = '' }] of failed) process.stdout.write(`\n${command} failed:\n${failure}`);
  return failed.length === 0;
}
