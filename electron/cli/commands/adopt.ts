import { basename } from 'node:path';
import { z } from 'zod';
import type { CareRequest, CareStep } from '../../../shared/adopt/care.ts';
import { noticeTexts, stepLabels } from '../../../shared/adopt/care-messages.ts';
import { defaultAdoptedName, loginFor, parseHostAddresses } from '../../../shared/adopt/stored.ts';
import { backupName, parseBackupTime } from '../../../shared/cluster/backups/backup.ts';
import { careMeasurement } from '../../../shared/contract/adopt.ts';
import type { Language } from '../../../shared/model/language.ts';
import { user as userName } from '../../../shared/model/scalars.ts';
import { formatSize } from '../../../shared/model/text/size.ts';
import { impactLines } from '../../../shared/operations/impact.ts';
import { timedFaults } from '../../../shared/plan/resources/fault.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { warning } from '../../../shared/preflight/check.ts';
import { assessmentMarkdown, assessmentPage, assessmentTables, type Table } from '../../../shared/reports/assessment/document.ts';
import { type Access, backup as backupSchedule } from '../../../shared/spec/cluster-spec.ts';
import * as adoption from '../../engine/use-cases/adopt.ts';
import type { Workspace } from '../../engine/use-cases/workspaces.ts';
import { type Arguments, invalidValueError, missingArgumentError, UsageError } from '../arguments.ts';
import { formatTable } from '../columns.ts';
import { shortenEtcdLog } from '../etcd-log.ts';
import { exit, type Exit } from '../exit.ts';
import { jsonLine } from '../json-lines.ts';
import { formatTime } from '../local-time.ts';
import { buildSessionOptions } from '../session.ts';
import { detailsHint } from '../status-text.ts';
import type { Command, Invocation } from './command.ts';
import { promptClusterName } from './run.ts';

const messages = {
  en: {
    connecting: 'Connecting to the hosts and inspecting them …',
    adopted: (dir: string) => `No host was changed. The cluster’s workspace is ${dir}`,
    written: (path: string) => `The assessment is in ${path}`,
    typeName: (name: string) => `Type the cluster’s name (${name}) to confirm the restore: `,
    start: (cluster: string) => `Proceed on the cluster ${cluster}?`,
    nothing: 'There is nothing to do.',
    declined: 'Nothing was started.',
    done: 'Done.',
    partial: 'Incomplete: what the warnings above name was left out.',
    backupColumns: ['NAME', 'CREATED', 'KUBERNETES', 'SIZE'],
    rerun: 'Fix the cause, then run the same command again.',
  },
  zh: {
    connecting: '正在连接主机并读取其运行状态……',
    adopted: (dir: string) => `没有更改任何主机。集群的工作区为 ${dir}`,
    written: (path: string) => `评估报告位于 ${path}`,
    typeName: (name: string) => `请输入集群名称（${name}）以确认恢复：`,
    start: (cluster: string) => `在集群 ${cluster} 上开始吗？`,
    nothing: '没有需要执行的操作。',
    declined: '没有开始任何操作。',
    done: '已完成。',
    partial: '未全部完成：上方警告所列的部分未处理。',
    backupColumns: ['名称', '时间', 'KUBERNETES', '大小'],
    rerun: '排除故障后，请再次执行同一命令。',
  },
};

const openAccess = ({ arguments: args, console, signal }: Invocation, workspace: Workspace) =>
  adoption.openAdoptedAccess(
    workspace,
    buildSessionOptions({ ...args, workspace: workspace.dir }, console, false, signal),
    signal,
  );

/** `barque adopt`. It succeeds whatever the cluster's health; `status` has the exit code for monitoring. */
export const adoptCommand: Command = async (invocation) => {
  const { arguments: args, console, signal } = invocation;
  const { operand, file, to, release } = args;
  const msg = messages[console.language];
  const careRequested = parseSchedule(args) ?? (release ? ({ action: 'release' } as const) : undefined);
  if ([operand, file, args['schedule-backup'], release || undefined].filter((one) => one !== undefined).length > 1)
    throw new UsageError({
      en: 'Use only one of ADDRESS, -f, --schedule-backup and --release',
      zh: '地址、-f、--schedule-backup 和 --release 只能使用其中一个',
    });
  if (to !== undefined && !/\.(html|md)$/i.test(to)) throw invalidValueError(`--to ${to}`, '.html, .md');
  const hosts = operand === undefined ? [] : parseHostAddresses(operand);
  if (hosts === undefined)
    throw invalidValueError(operand ?? '', { en: 'IPv4 addresses, each with an optional :PORT', zh: 'IPv4 地址，可带 :端口' });
  const request = file === undefined ? { hosts, access: parseLogin(args) } : await adoption.readAdoptionRequest(file);
  const [first] = request.hosts;
  const dir = args.workspace ?? (first && `${defaultAdoptedName(first.address)}.barque`);
  if (dir === undefined) throw missingArgumentError(careRequested ? '-w DIR' : 'ADDRESS', careRequested ? '-w 目录' : '地址');
  if (careRequested) return runCare(invocation, await adoption.openAdoptedWorkspace(dir), careRequested);
  const assessIn = async (workspace: Workspace) => {
    const access = await openAccess(invocation, workspace);
    console.note(msg.connecting);
    return adoption.adopt(access, request, signal);
  };
  const result = await (first === undefined
    ? assessIn(await adoption.openAdoptedWorkspace(dir))
    : adoption.withAdoptionWorkspace(dir, assessIn));
  print(invocation, result, ['summary', 'hosts', 'findings']);
  console.note(msg.adopted(dir));
  if (to !== undefined) {
    await adoption.writeAssessment(
      to,
      (/\.md$/i.test(to) ? assessmentMarkdown : assessmentPage)(result.assessment, console.language),
    );
    console.note(msg.written(to));
  }
  return exit.success;
};

/** @throws {UsageError} */
function parseSchedule({ 'schedule-backup': interval, retention }: Arguments): CareRequest | undefined {
  if (retention !== undefined && (interval === undefined || interval === 'off'))
    throw missingArgumentError('--schedule-backup INTERVAL', '--schedule-backup 间隔');
  if (interval === undefined) return undefined;
  if (interval === 'off') return { action: 'unschedule-backup' };
  const { data, error } = backupSchedule.safeParse({
    interval,
    retention: retention === undefined ? undefined : Number(retention),
  });
  if (data) return { action: 'schedule-backup', schedule: data };
  throw error.issues[0]?.path[0] === 'interval'
    ? invalidValueError(`--schedule-backup ${interval}`, '1h, 2h, 3h, 4h, 6h, 8h, 12h, 24h, off')
    : invalidValueError(`--retention ${retention ?? ''}`, '1 … 1000');
}

/** The login that the options describe; undefined without any. @throws {UsageError} */
function parseLogin({ user, login, become }: Arguments): Access | undefined {
  if (user === undefined && login === undefined && become === undefined) return undefined;
  const { data } = loginOptions.safeParse({ user, login, become });
  if (data === undefined) throw invalidValueError(`--user ${user ?? ''}`, { en: 'a user name', zh: '用户名' });
  // the secret is asked for only if sudo wants a password
  return loginFor({ ...data, hasSudoPassword: data.login !== 'password' });
}

const loginOptions = z.object({
  user: userName.default('root'),
  login: z.enum(['password', 'key', 'agent']).default('password'),
  become: z.enum(['sudo', 'su', 'none']).optional(),
});

type TableName = keyof ReturnType<typeof assessmentTables>;

function print(
  { arguments: args, console }: Invocation,
  { assessment, problems }: adoption.AssessmentResult,
  names: readonly TableName[],
): void {
  const tables = assessmentTables(assessment, console.language);
  const format = (name: TableName, { head, rows }: Table): string => {
    if (name === 'summary') return formatTable(rows);
    if (name !== 'findings') return formatTable([head, ...rows]);
    const lines = rows.flatMap(([severity, what, hosts, ...more]) => [
      `${severity ?? ''}: ${what ?? ''}${hosts ? ` [${hosts}]` : ''}`,
      ...more.filter(Boolean).map((line) => `  ${shortenEtcdLog(line)}`),
    ]);
    return lines.map((line) => `${line}\n`).join('');
  };
  console.print(
    args.json ? jsonLine({ type: 'assessment', ...assessment }) : names.map((name) => format(name, tables[name])).join('\n'),
  );
  console.problems(problems);
}

async function runCare(invocation: Invocation, workspace: Workspace, request: CareRequest): Promise<Exit> {
  const { arguments: args, console, signal } = invocation;
  const { language } = console;
  const msg = messages[language];
  const access = await openAccess(invocation, workspace);
  console.note(msg.connecting);
  const planned = { steps: 0 };
  const result = await adoption.care(
    access,
    request,
    {
      confirm: async (preview, warnings) => {
        planned.steps = preview.steps.length;
        console.warnings(warnings.map((cause) => ({ check: 'adopt', ...warning(cause) })));
        if (args.json) console.print(jsonLine({ type: 'care-plan', ...preview }));
        if (preview.steps.length > 0) for (const line of impactLines(preview.impact, language)) console.note(line);
        for (const [index, step] of preview.steps.entries()) {
          console.note(`${index + 1}. ${formatStep(step, language)}`);
          for (const detail of step.details) console.note(`     ${detail}`);
        }
        for (const notice of preview.notices) console.note(noticeTexts[notice][language]);
        if (args['dry-run'] || preview.steps.length === 0) return false;
        return args.yes || (console.interactive && (await console.confirm(msg.start(workspace.cluster.name), signal)));
      },
      step: (step) =>
        args.json ? console.print(jsonLine({ type: 'care-step', ...step })) : console.note(`${formatStep(step, language)} …`),
      measured: (measurement) =>
        console.print(
          args.json
            ? jsonLine({ type: 'care-measurement', ...careMeasurement.parse(measurement) })
            : `${measurement.summary[language]}\n`,
        ),
    },
    signal,
  );
  if (result.outcome === 'failed') {
    console.problems(result.problems);
    console.note(msg.rerun);
    return signal.aborted ? exit.cancelled : exit.failed;
  }
  if (planned.steps > 0 && args['dry-run']) return exit.success;
  const isDeclined = planned.steps > 0 && result.outcome === 'declined';
  console.note(isDeclined ? msg.declined : result.isPartial ? msg.partial : planned.steps === 0 ? msg.nothing : msg.done);
  if (isDeclined) return exit.refused;
  // a script must notice a host or a certificate that was left out
  return result.isPartial ? exit.failed : exit.success;
}

const formatStep = ({ step, hosts }: CareStep, language: Language): string =>
  `${stepLabels[step][language]}${hosts.length === 0 ? '' : ` [${hosts.join(', ')}]`}`;

/** A command as it works on an adopted cluster. */
interface AdoptedCommand {
  /** Its options besides those for connecting. */
  readonly options?: readonly string[];
  readonly run: (invocation: Invocation, workspace: Workspace) => Promise<Exit>;
}

/** Prints tables of a new assessment. Exits with 1 if a host was not reached, or if `passes` says so. */
const report = (
  names: readonly TableName[],
  passes: (result: adoption.AssessmentResult) => boolean = () => true,
): AdoptedCommand => ({
  run: async (invocation, workspace) => {
    const result = await adoption.assessAdopted(await openAccess(invocation, workspace), invocation.signal);
    print(invocation, result, names);
    return result.problems.length === 0 && passes(result) ? exit.success : exit.failed;
  },
});

/** A command that runs the operation that its arguments describe. */
const operation = (options: readonly string[], toRequest: (args: Arguments) => CareRequest): AdoptedCommand => ({
  options,
  run: (invocation, workspace) => runCare(invocation, workspace, toRequest(invocation.arguments)),
});

const onNodes = (action: 'cordon' | 'drain' | 'uncordon'): AdoptedCommand =>
  operation(['lose-pods', 'dry-run'], ({ operand = '', 'lose-pods': losePods }) => ({
    action,
    nodes: operand.split(','),
    losePods,
  }));

const adoptedCommands: Readonly<Record<string, AdoptedCommand>> = {
  status: {
    options: ['details'],
    run: async (invocation, workspace) => {
      const { details, json } = invocation.arguments;
      const names: TableName[] = details ? ['summary', 'findings', 'hosts'] : ['summary', 'findings'];
      const exitCode = await report(names, ({ assessment }) => assessment.verdict === 'healthy').run(invocation, workspace);
      if (!details && !json) invocation.console.print(`\n${detailsHint[invocation.console.language]}\n`);
      return exitCode;
    },
  },
  scan: report(['scan']),
  'certs list': report(['certificates'], ({ assessment }) => !assessment.findings.some(({ code }) => /-expir/.test(code))),
  'certs renew': operation(['dry-run'], () => ({ action: 'renew' })),
  'certs extend-ca': operation(['dry-run'], () => ({ action: 'extend-ca' })),
  'etcd defrag': operation([], () => ({ action: 'defrag' })),
  'node cordon': onNodes('cordon'),
  'node drain': onNodes('drain'),
  'node uncordon': onNodes('uncordon'),
  reboot: operation(['node', 'skip-drain', 'lose-pods', 'dry-run'], (args) => ({
    action: 'reboot',
    ...{ nodes: args.node, skipDrain: args['skip-drain'], losePods: args['lose-pods'] },
  })),
  drill: operation(['fault', 'dry-run'], ({ fault }) => {
    const faults = z.array(z.enum(timedFaults)).safeParse([...new Set(fault)]).data;
    if (faults === undefined) throw invalidValueError('--fault', timedFaults.join(', '));
    return { action: 'drill', faults };
  }),
  backup: operation(['fetch'], ({ fetch }) => ({ action: fetch ? 'fetch-backup' : 'backup' })),
  'backup list': {
    run: async ({ arguments: args, console }, workspace) => {
      const backups = await adoption.listAdoptedBackups(workspace);
      const rows = backups.map(({ name, kubernetes, snapshot }) => [
        name,
        formatTime(parseBackupTime(name)),
        kubernetes,
        formatSize(snapshot.size),
      ]);
      console.print(
        args.json
          ? jsonLine({ type: 'adopted-backups', backups })
          : formatTable([messages[console.language].backupColumns, ...rows]),
      );
      return exit.success;
    },
  },
  restore: {
    options: ['confirm', 'dry-run'],
    run: async (invocation, workspace) => {
      const { operand = '', 'dry-run': isDryRun } = invocation.arguments;
      const backup = backupName.safeParse(basename(operand)).data;
      if (backup === undefined) throw invalidValueError(operand, { en: 'the name of a backup', zh: '备份的名称' });
      const { name } = workspace.cluster;
      const prompt = { en: messages.en.typeName(name), zh: messages.zh.typeName(name) };
      return runCare(invocation, workspace, {
        action: 'restore',
        backup,
        cluster: isDryRun ? name : await promptClusterName(invocation, prompt),
      });
    },
  },
};

const connectionOptions = ['workspace', 'passphrase', 'secrets', 'timeout-factor', 'yes', 'json', 'lang'];

/** The commands that open an adopted cluster's workspace themselves. */
const unchangedCommands = /^(adopt|known-hosts .+|vault (status|protect|passphrase))$/;

/**
 * Runs a command on the workspace of an adopted cluster; undefined if its usual form does that.
 * @param given the names of the options that were passed
 * @throws {ProblemError} `adopt.unsupported`; {UsageError} for an option that would have no effect
 */
export function runOnAdopted(
  commandName: string,
  given: readonly string[],
  invocation: Invocation,
  workspace: Workspace,
): Promise<Exit> | undefined {
  if (unchangedCommands.test(commandName)) return undefined;
  const command = adoptedCommands[commandName];
  if (command === undefined) throw new ProblemError(problem('adopt.unsupported', { path: workspace.dir }));
  const other = given.find((name) => !connectionOptions.includes(name) && !command.options?.includes(name));
  if (other !== undefined)
    throw new UsageError({ en: `--${other} is not available for an adopted cluster`, zh: `纳管的集群不支持 --${other}` });
  return command.run(invocation, workspace);
}
