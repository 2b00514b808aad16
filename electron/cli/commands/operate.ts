import type { Language } from '../../../shared/model/language.ts';
import { timeOf } from '../../../shared/operations/back-up/backup.ts';
import { type OperationOrder, withoutBackup } from '../../../shared/operations/orders.ts';
import { wordsOf } from '../../../shared/run/step-kinds.ts';
import type { Skip } from '../../../shared/run/skipping.ts';
import { changesOf, type Deployment } from '../../engine/operations/deployment.ts';
import { operate } from '../../engine/operations/operate.ts';
import { booting } from '../../engine/hosts/starting-hosts.ts';
import type { Exit } from '../exit.ts';
import type { Session } from '../session.ts';
import type { Invocation } from './command.ts';
import { runUnderLease } from './run-under-lease.ts';

const minutes = booting.within / 60_000;

const words = {
  en: {
    reaching: (hosts: number) => `Checking the cluster on ${hosts} hosts …`,
    missing: (hosts: readonly string[]) =>
      `Waiting for ${hosts.join(', ')}, for ${minutes} minutes at most: switch on what is off …`,
    step: (what: string, of: string, forever: boolean) => `  ${of}: ${what}${forever ? '  [cannot be undone]' : ''}`,
    nothing: 'There is nothing to do.',
    age: (name: string, hours: string) => `The newest scheduled backup, ${name}, was made ${hours} h ago.`,
    begin: 'Begin?',
    name: {
      reset: (name: string) => `This deletes the cluster ${name} with all its data. Type its name to continue: `,
      restore: (name: string) =>
        `Everything that was written to the cluster ${name} since the backup will be lost. Type its name to continue: `,
    },
    done: 'Done.',
    joins: 'The lost node has left. The new host joins with the next apply.',
    resume: (dir: string) => `Finished steps are kept. After removing the cause, continue with: barque resume -w ${dir}`,
  },
  zh: {
    reaching: (hosts: number) => `正在查看 ${hosts} 台主机上的集群……`,
    missing: (hosts: readonly string[]) => `正在等待 ${hosts.join('、')}，最多 ${minutes} 分钟：请为未开机的主机开机……`,
    step: (what: string, of: string, forever: boolean) => `  ${of}：${what}${forever ? '  [不可撤销]' : ''}`,
    nothing: '无需执行：已是所需状态。',
    age: (name: string, hours: string) => `最新的定时备份 ${name} 生成于 ${hours} 小时前。`,
    begin: '开始吗？',
    name: {
      reset: (name: string) => `此操作将删除集群 ${name} 及其全部数据。输入集群名称以继续：`,
      restore: (name: string) => `备份之后进入集群 ${name} 的内容会丢失。输入集群名称以继续：`,
    },
    done: '已完成。',
    joins: '失效的节点已移出集群。新主机将在下一次 apply 时加入。',
    resume: (dir: string) => `已完成的步骤会保留。排除故障后继续：barque resume -w ${dir}`,
  },
};

/** The cluster's name as the operator confirms a reset or a restore with it; empty if nobody can be asked. */
export async function typedName(
  { arguments: given, console, signal }: Invocation,
  { spec }: Session,
  operation: 'reset' | 'restore',
): Promise<string> {
  const ask = words[console.language].name[operation](spec.name);
  return (given.confirm ?? (console.interactive ? await console.line(ask, signal) : '')).trim();
}

/** Runs an operation on an existing cluster: prints its steps, asks for confirmation, and shows the progress. */
export function operateFor(
  invocation: Invocation,
  session: Session,
  request: OperationOrder,
  skipped: readonly Skip[] = [],
): Promise<Exit> {
  const { arguments: given, console, signal } = invocation;
  const say = words[console.language];
  const order = given['skip-backup'] ? withoutBackup(request) : request;
  const isReplaced = order.operation === 'leave' && order.gone === 'replaced';
  return runUnderLease(
    invocation,
    session,
    (run, progress) => {
      progress.note(say.reaching(session.spec.nodes.length));
      const missing = (hosts: readonly string[]) => progress.note(say.missing(hosts));
      const begin = async (deployment: Deployment) => {
        console.warnings(deployment.warnings);
        if (order.operation === 'back-up' && order.fetch)
          for (const line of ages(deployment, console.language)) progress.note(line);
        for (const line of summary(deployment, console.language)) progress.note(line);
        return given.yes || (console.interactive && (await console.confirm(say.begin, signal)));
      };
      const onlooker = { doing: () => undefined, missing, begin, event: progress.event };
      return operate({ ...session, order, run, skipped }, onlooker, signal);
    },
    ({ outcome }) => [outcome !== 'success' ? say.resume(session.workspace.dir) : isReplaced ? say.joins : say.done],
  );
}

/** The steps that would change something, one line each. */
function summary(deployment: Deployment, language: Language): string[] {
  const say = words[language];
  const lines = changesOf(deployment).map(({ id, title, risk }) =>
    say.step(wordsOf(title, language), id.slice(title.length + 1), risk === 'irreversible'),
  );
  return lines.length === 0 ? [say.nothing] : lines;
}

/** How old the snapshot is that a plan brings into the workspace. */
const ages = ({ plan }: Deployment, language: Language): string[] =>
  plan.steps
    .flatMap(({ resources }) => resources.filter((resource) => resource.kind === 'backup'))
    .map(({ name }) => words[language].age(name, (Math.max(0, Date.now() - timeOf(name)) / 3_600_000).toFixed(1)));
