import { measureStatusTraffic } from '../../electron/engine/simulator/status-traffic.fixture.ts';
import { startPractice } from '../../electron/engine/simulator/practice.fixture.ts';
import { allTraits, inLab } from '../lab/lab.ts';
import { program } from '../lab/scenarios/barque.ts';
import { prepareLab, expectSuccess } from '../lab/scenarios/deploy.ts';
import { buildRelease, releases } from '../lab/scenarios/releases.ts';
import type { Stage } from '../lab/scenarios/stage.ts';
import { median, milliseconds, row, seconds, table } from './figures.ts';

/** Measures `barque status` of six nodes. Goal: at most 1 s more than the release that had no health check. */
export const status =
  (runs: number) =>
  async (stage: Stage): Promise<void> => {
    const releasedBinary = await buildRelease(stage, releases.third);
    const { operator } = await prepareLab(stage, { workers: 3, without: allTraits });
    // the release cannot open a workspace with later runs
    const released = operator.with({ workspace: `${operator.workspace}.released` });
    await stage.step(`six nodes, deployed by ${releases.third}`, async () => {
      await expectSuccess(released.run('apply', { program: releasedBinary }));
      await inLab(stage.lab, ['cp', '-a', released.workspace, operator.workspace]);
    });
    await stage.step('an apply records the baseline', () => expectSuccess(operator.run('apply')));
    const timeStatus = async (file: string, workspace: string): Promise<number> => {
      const from = performance.now();
      await inLab(stage.lab, [process.execPath, file, 'status', '-w', workspace, '--secrets', operator.secrets]);
      return (performance.now() - from) / 1000;
    };
    const [before, now]: [number[], number[]] = [[], []];
    for (let run = 0; run < runs; run++) {
      before.push(await timeStatus(releasedBinary, released.workspace));
      now.push(await timeStatus(program, operator.workspace));
    }
    const rows = [
      row('', ...before.map((_, at) => `run ${at + 1}`), 'median'),
      row(releases.third, ...before.map(seconds), seconds(median(before))),
      row('now', ...now.map(seconds), seconds(median(now))),
    ];
    stage.say(
      `\n${table(rows)}\n${seconds(median(now) - median(before))} more; ratio ${(median(now) / median(before)).toFixed(2)}`,
    );
  };

/** Measures what a status costs for each worker. The processor time includes that of the simulated hosts. Goal: a constant cost per node. */
export async function statusAtScale(): Promise<void> {
  const rows = [row('nodes', 'verdict', 'round trips', 'requests', 'bytes', 'processor time per node')];
  for (const nodes of [10, 100, 1000]) {
    const practice = await startPractice(3, nodes - 3, 1000, 'memory');
    try {
      await practice.deploy();
      await measureStatusTraffic(practice);
      const from = process.cpuUsage();
      const { verdict = '', trips, requests, bytes } = await measureStatusTraffic(practice);
      const { user, system } = process.cpuUsage(from);
      rows.push(row(...[nodes, verdict, trips, requests, bytes].map(String), milliseconds((user + system) / 1000 / nodes)));
    } finally {
      await practice.close();
    }
  }
  process.stdout.write(table(rows));
}
