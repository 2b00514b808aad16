// The two commands that people run most, on a new cluster: `status`, and an apply with nothing to do.
import { join } from 'node:path';
import { allTraits, down, onNode } from '../lab/lab.ts';
import { type BarqueOptions, program } from '../lab/scenarios/barque.ts';
import { expectSuccess, prepareLab } from '../lab/scenarios/deploy.ts';
import { buildRelease, releasedKubernetes, releases } from '../lab/scenarios/releases.ts';
import type { Stage } from '../lab/scenarios/stage.ts';
import { type Figures, type Prepare, quickRuns, repeatRuns } from './table/part.ts';

type Start = (options: BarqueOptions) => Promise<{ readonly seconds: number }>;

export const prepareStatus: Prepare = async (stage, tool) => {
  const file = tool === 'release' ? await buildRelease(stage, releases.fifth) : program;
  return async () => {
    await down(stage.lab);
    const { operator } = await prepareLab(stage, { version: releasedKubernetes, etcd: 'stacked', as: 'ops', without: allTraits });
    const apply: Start = (options) => expectSuccess(operator.run('apply', { ...options, program: file }));
    const status: Start = async (options) => {
      const result = await operator.operate(['status'], { ...options, program: file }).ended;
      if (result.status !== 0) throw new Error(`status exited with ${result.status ?? 'a signal'}`);
      return result;
    };
    const deployed = await stage.step('deploy', () => apply({}));
    return {
      'deploy-stacked': [deployed.seconds],
      ...(await measure(stage, 'status', status)),
      ...(await measure(stage, 'again', apply)),
    };
  };
};

/** Times a command that changes nothing, also over a slow link, and counts its logins and sudo calls on the first master. */
async function measure({ lab, say }: Stage, name: 'status' | 'again', start: Start): Promise<Figures> {
  const count = async (pattern: string) => Number(await onNode(lab, 'm1', `journalctl -o cat | grep -c '${pattern}' || :`));
  const countAll = () => Promise.all([count('^Accepted .* for ops'), count('ops : .*COMMAND=')]);
  const time = (runs: number, options: BarqueOptions) => repeatRuns(runs, async () => (await start(options)).seconds);
  const before = await countAll();
  const direct = await time(quickRuns, {});
  const [logins, sudo] = (await countAll()).map((total, index) => (total - (before[index] ?? 0)) / quickRuns);
  say(`        ${name}: ${logins ?? 0} logins and ${sudo ?? 0} sudo calls on a master`);
  const delayed = await time(3, { preload: join(import.meta.dirname, 'delay-ssh.mjs') });
  return { [`${name}-stacked`]: direct, [`${name}-delayed`]: delayed };
}
