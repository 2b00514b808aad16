import { withPractice } from '../../engine/use-cases/practice.ts';
import { clusterStatus } from '../../engine/use-cases/status.ts';
import { wrongValue } from '../arguments.ts';
import { exit } from '../exit.ts';
import { statusText } from '../status-text.ts';
import type { Command } from './command.ts';
import { runInTerminal } from './run.ts';

const texts = {
  en: {
    simulated: 'Practice mode: the hosts are simulated in this process. No server is touched.',
    gone: 'The simulated cluster and its workspace are removed now. To keep them, add -w DIR.',
    kept: (dir: string) => `To go on with this cluster, run barque web and open ${dir}`,
  },
  zh: {
    simulated: '演练模式：主机由本进程模拟，不会连接或更改任何服务器。',
    gone: '模拟的集群及其工作区现已删除。如需保留，请加上 -w 目录。',
    kept: (dir: string) => `如需继续演练该集群，请执行 barque web 并打开 ${dir}`,
  },
};

function numberOf(option: string, text: string, least: number, most: number): number {
  if (/^\d{1,4}$/.test(text) && Number(text) >= least && Number(text) <= most) return Number(text);
  throw wrongValue(`--${option} ${text}`, { en: `a whole number from ${least} to ${most}`, zh: `${least} 到 ${most} 的整数` });
}

/** `barque practice`: a whole deployment on simulated hosts, and the status of the result. */
export const practice: Command = async (invocation) => {
  const { arguments: given, console, signal } = invocation;
  const say = texts[console.language];
  const dir = given.workspace;
  const size = {
    masters: numberOf('masters', given.masters ?? '3', 1, 7),
    workers: numberOf('workers', given.workers ?? '2', 0, 90),
    speed: numberOf('speed', given.speed ?? '10', 1, 1000),
  };
  console.note(say.simulated);
  const end = await withPractice({ ...size, dir }, signal, async (session, bundle) => {
    const unasked = { ...invocation, arguments: { ...given, yes: true } };
    const ended = await runInTerminal(unasked, session, { operation: 'deploy', bundle, accepted: [] }, { speed: size.speed });
    if (ended === exit.success) console.print(statusText(await clusterStatus(session, signal), console.language));
    return ended;
  });
  console.note(dir === undefined ? say.gone : say.kept(dir));
  return end;
};
