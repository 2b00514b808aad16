import { join } from 'node:path';
import { run } from '../lab/command.ts';
import { condaForge, condaForgePath } from '../lab/kit/recipes.ts';
import { bundle, down, labSpec, type LabNode } from '../lab/lab.ts';
import { packOfflineFiles } from '../lab/offline-files.ts';
import { expectSuccess } from '../lab/scenarios/deploy.ts';
import type { Stage } from '../lab/scenarios/stage.ts';
import { type Upgradable, deployForUpgrade } from '../lab/scenarios/upgrade/upgrade.ts';
import { files } from '../lab/settings.ts';
import { row, seconds, table } from './figures.ts';
import { buildSpans } from './spans.ts';

// conda-forge's builds are independent of Barque, and save an hour of compiling
const from = condaForge.kubernetes;
const minors = [condaForgePath[0], condaForgePath[1], condaForgePath[2]] as const;
const options = { masters: 3, workers: 2, etcd: 'stacked', as: 'root' } as const;
const cases = [
  { what: 'one minor', count: 1, to: minors[0], goal: 0.7 },
  { what: 'three minors', count: 3, to: minors[2], goal: 0.5 },
] as const;

/** Compares `barque upgrade` with a script that follows kubeadm's procedure, each on a new cluster with the same service. */
export async function upgrade(stage: Stage): Promise<void> {
  const onNewCluster = async <T>(to: string, work: (cluster: Upgradable) => Promise<T>): Promise<T> =>
    work(await deployForUpgrade(stage, from, to, options)).finally(() => down(stage.lab));
  const scriptSeconds = await onNewCluster(minors[2], async ({ nodes }) => {
    const times: number[] = [];
    for (const version of minors) times.push(await upgradeByScript(stage, nodes, version));
    return times;
  });
  const rows = [row('', 'barque', 'script', 'ratio', 'goal')];
  for (const { what, count, to, goal } of cases) {
    const result = await onNewCluster(to, ({ operator, path }) =>
      stage.step(`barque, ${what}`, () => expectSuccess(operator.operate(['upgrade', '-b', path]).ended)),
    );
    const slow = buildSpans(result.events, result.events[0]?.at ?? 0).filter((span) => span.to - span.from > 2);
    stage.say(table(slow.map((span) => row(span.what, seconds(span.from), seconds(span.to - span.from)))));
    const script = scriptSeconds.slice(0, count).reduce((sum, time) => sum + time, 0);
    rows.push(row(what, seconds(result.seconds), seconds(script), (result.seconds / script).toFixed(2), goal.toFixed(2)));
  }
  stage.say(`\n${table(rows)}`);
}

/** Returns the seconds. */
async function upgradeByScript(stage: Stage, nodes: readonly LabNode[], version: string): Promise<number> {
  const { lab, signal, say } = stage;
  const offlineFiles = await packOfflineFiles(
    stage,
    version,
    await bundle(lab, version, say, signal),
    labSpec(nodes, { kubernetes: version }),
  );
  const nodeArgs = (role: LabNode['role']) =>
    nodes.filter((node) => node.role === role).map((node) => `${node.name}=${node.addresses[0] ?? ''}`);
  const env = { NET: lab.net, KEY: files.key(lab), OFFLINE_FILES: offlineFiles };
  return stage.step(`script, to ${version}`, async () => {
    const startedAt = performance.now();
    say(
      await run(join(import.meta.dirname, 'kubeadm-upgrade'), [version, ...nodeArgs('master'), '--', ...nodeArgs('worker')], {
        env,
        signal,
      }),
    );
    return (performance.now() - startedAt) / 1000;
  });
}
