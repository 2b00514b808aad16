import { type HealthFinding, healthFinding, listFaults } from '../../../shared/cluster/health-report.ts';
import { layout } from '../../../shared/model/layout.ts';
import { type Problem, problem } from '../../../shared/problems/problem.ts';
import { z } from 'zod';
import type { BarqueResult } from '../../lab/scenarios/barque.ts';
import { formatFinding } from '../../lab/scenarios/health/status.ts';
import { type Advice, findCommands, listAdvice } from './advice.ts';
import { type Args, formatArgs, hasStarted, listCodes, listControlPlane, type Trial } from './trial.ts';
import { assessment } from '../../../shared/adopt/assessment.ts';

/** Why a case has failed. `kind` and `cause` are the same for cases that fail alike. */
export interface Failure {
  readonly kind:
    | 'no way out'
    | 'endless advice'
    | 'lost writes'
    | 'credentials'
    | 'published CAs'
    | 'old endpoint'
    | 'site files'
    | 'not converged'
    | 'crash';
  readonly cause: string;
}

/** The longest way to a healthy cluster, in commands that start. */
const maxRuns = 12;

const report = z.object({ findings: z.array(z.object(healthFinding.shape)) }).optional();

/** Findings that call for a command even if they are only advice. */
const isUnfinished = ({ problem }: HealthFinding): boolean => /unfinished|rotating|node-cordoned|move-pending/.test(problem.code);

/** What keeps the cluster from being healthy, by `barque status`. */
async function readStatus({ site, workspace }: Trial): Promise<{ isHealthy: boolean; problems: Problem[]; advice?: Advice[] }> {
  const { status, health, problems } = await site.barque(workspace, [site.adopted ? 'adopt' : 'status']).ended;
  if (site.adopted) {
    const found = assessment.loose().safeParse(health).data;
    const open =
      found?.findings.filter(({ code, severity }) => severity === 'critical' || /unfinished|not-loaded/.test(code)) ?? [];
    site.say(
      ['barque status', ...listCodes({ problems }), ...open.map(({ code, hosts }) => `${code} ${hosts.join()}`)].join('\n  '),
    );
    // this finding advises `barque resume`, as the problem of an operation that blocks others does
    const [operation] = open.find(({ code }) => code === 'operation-unfinished')?.details ?? [];
    if (operation !== undefined && problems.length === 0) {
      const params = {
        operation,
        en: operation,
        zh: operation,
        change: 'nothing',
        by: '',
        begun: '',
        nodes: [],
        state: 'unfinished',
      } as const;
      return { isHealthy: false, problems: [problem('operation.unfinished', params)] };
    }
    // this finding advises a renewal
    const advice = open.flatMap(({ code }) => (code === 'certificates-not-loaded' ? [{ words: ['certs', 'renew'] }] : []));
    // its single endpoint and its old version keep the exit status at 1
    return { isHealthy: found !== undefined && open.length + problems.length === 0, problems: [...problems], advice };
  }
  const { findings = [] } = report.parse(health) ?? {};
  const open = [...new Set([...listFaults({ findings }), ...findings.filter(isUnfinished)])];
  site.say(['barque status', `exit status ${status}`, ...listCodes({ problems }), ...open.map(formatFinding)].join('\n  '));
  // a stale workspace is the first line of the report, but no fault by itself
  const stale = findings.filter(({ problem }) => problem.code === 'workspace.stale' && open.length > 0);
  return {
    isHealthy: status === 0 && health !== undefined && open.length === 0,
    problems: [...problems, ...[...stale, ...open].map(({ problem }) => problem)],
  };
}

/** What a command that did not succeed advises. */
export const adviceOf = ({ status, problems, notes }: BarqueResult): Advice[] =>
  status === 0
    ? []
    : [
        ...listAdvice(problems),
        ...findCommands(notes.filter((line) => line.startsWith('Completed steps')).join()).map((words) => ({ words })),
      ];

/** A command that the operator may try. `prepare` changes hosts for it. */
interface Option {
  readonly args: Args;
  /** Tells it from the same command with another spec, or on other hosts. */
  readonly purpose?: string;
  readonly prepare?: () => Promise<unknown>;
}

/** Whether two members are dead or have no etcd data, so that only a backup is left. */
async function hasLostMostMembers({ site, memory }: Trial): Promise<boolean> {
  const isRemoved = (host: string) => memory.begun.some(({ args }) => String(args) === `node,remove,${host}`);
  const credentialsOf = (host: string) => (site.masters.includes(host) ? layout.adminConf : layout.kubeletConf);
  const isLost = async (host: string) =>
    host in memory.off
      ? memory.off[host] === 'dead'
      : (memory.reinstalled.includes(host) || isRemoved(host)) && (await site.readFile(host, credentialsOf(host))) === undefined;
  return (await Promise.all(site.members.map(isLost))).filter(Boolean).length > 1;
}

/** Completes advice to commands. There are none if it does not apply, only looks, or destroys what the operator has not given up. */
async function listOptions(trial: Trial, { words, host }: Advice): Promise<Option[]> {
  const { site, memory } = trial;
  const command = words.filter((word) => /^[a-z]/.test(word)).join(' ');
  const flags = words.filter((word) => /^[^a-z]/.test(word));
  const again = (...start: Args): Option[] =>
    memory.begun.filter(({ args }) => start.every((word, at) => args[at] === word)).toReversed();
  const lostHosts = Object.keys(memory.off);
  if (flags.some((flag) => ['--discard-edits', '--skip-backup'].includes(flag))) return [];
  if (flags.includes('--skip-unreachable') && lostHosts.length === 0) return [];
  if (command.startsWith('certs rotate-ca ')) return [{ args: words }];
  switch (command) {
    case 'workspace sync':
    case 'start':
    case 'certs renew':
    case 'certs extend-ca':
    case 'etcd defrag':
      return [{ args: words }];
    case 'etcd move':
      return [{ args: ['etcd', 'move', '-b', await trial.bundle()] }];
    case 'resume': {
      const resume = ['resume', '--confirm', (await trial.spec()).name];
      return flags.includes('-b')
        ? Object.values(site.bundles).map((bundle) => ({ args: [...resume, '-b', bundle] }))
        : [{ args: resume }];
    }
    case 'apply':
    case 'repair':
      return [{ args: command === 'apply' || flags.includes('-b') ? [command, '-b', await trial.bundle()] : words }];
    case 'upgrade':
      return [{ args: flags.includes('--unstage') ? words : ['upgrade', '-b', site.bundles.next] }];
    // it shows the next phase of a rotation, as does the refusal of the last one
    case 'certs list':
      return [{ args: ['certs', 'rotate-ca', 'drop'] }];
    case 'move':
      return [...(memory.move ? [{ args: flags.length > 0 ? [...memory.move, ...flags] : memory.move }] : []), { args: words }];
    case 'power-off':
      return memory.reinstalled
        .filter((one) => one === host && !lostHosts.includes(one))
        .map((one) => ({
          args: [...(memory.move ?? ['move']), '--skip-unreachable'],
          // a master and an etcd host may both be empty, and the cluster moves without both
          purpose: site.masters.includes(one) && site.members.includes(one) ? '' : ` without ${one}`,
          prepare: () => trial.loseHost(one, 'dead'),
        }));
    case 'node uncordon':
      return [{ args: ['node', 'uncordon', host ?? site.worker] }];
    case 'node replace': {
      const hosts = host === undefined ? listControlPlane(site) : [host];
      const bundle = await trial.bundle();
      return hosts
        .filter((one) => lostHosts.includes(one) || (memory.reinstalled.includes(one) && host !== undefined))
        .map((one) => ({
          args: ['node', 'replace', one, '-b', bundle],
          ...(lostHosts.includes(one) && { prepare: () => trial.reinstall(one) }),
        }));
    }
    case 'node remove': {
      const gone = flags.includes('--gone') ? [...lostHosts] : [];
      // a host with an empty disk is as lost as one that is off
      for (const one of flags.includes('--gone') ? memory.reinstalled : [])
        if (!lostHosts.includes(one) && (await site.readFile(one, layout.clusterMarker)) === undefined) gone.push(one);
      return [...again('node', 'remove'), ...gone.map((one) => ({ args: ['node', 'remove', one, '--gone'] }))];
    }
    case 'reset':
      return flags.includes('--node') && host !== undefined ? [{ args: ['reset', '--node', host] }] : again(command);
    // the deployment has never finished, so a reset deletes nothing of the operator's
    case 'start-over':
      return [{ args: ['reset', '--all', '--confirm', (await trial.spec()).name] }];
    case 'restore': {
      if (flags.includes('--undo')) return [{ args: words }];
      const restore = ['restore', memory.backup, '--confirm', (await trial.spec()).name];
      return [...again(command), ...((await hasLostMostMembers(trial)) ? [{ args: restore }] : [])];
    }
    case 'adopt':
      return [{ args: ['adopt'], prepare: async () => site.adopted?.enter(trial.workspace) }];
    case 'correct-address':
      return host === site.spare ? [{ args: await trial.addNode(host), purpose: ' with the new address' }] : [];
    default:
      return [];
  }
}

const listRemoved = (site: Trial['site'], nodes: readonly { readonly name: string }[]): string[] =>
  listControlPlane(site).filter((host) => !nodes.some(({ name }) => name === host));

/** What an operator does unasked: continue after an interruption, as the handbook says, and bring back what was removed on purpose. */
async function listOwnOptions(trial: Trial): Promise<Option[]> {
  const { site, memory } = trial;
  const { name, nodes } = await trial.spec();
  const begun = memory.begun.filter(({ copy }) => copy === memory.copy);
  const removed = listRemoved(site, nodes);
  // a spec with an even number of etcd hosts is refused, so they return together
  const joins = removed.some((host) => !site.masters.includes(host)) ? [removed] : removed.map((host) => [host]);
  const reinstallLostHosts = async () => {
    for (const host of Object.keys(memory.off)) await trial.reinstall(host);
  };
  const addAgain = async (hosts: readonly string[]): Promise<Option> => ({
    args: await trial.addNode(...hosts),
    purpose: ` with ${hosts.join()}`,
    prepare: async () => {
      for (const host of hosts)
        if (host in memory.off || (await site.readFile(host, layout.clusterMarker)) !== undefined) await trial.reinstall(host);
    },
  });
  return [
    ...(begun.length > 0 ? [{ args: ['resume', '--confirm', name] }, ...begun.toReversed()] : []),
    ...(memory.deletedBy === undefined ? [] : [{ args: ['apply', '-b', await trial.bundle()], prepare: reinstallLostHosts }]),
    ...(await Promise.all(joins.map(addAgain))),
  ];
}

/** Powers on the hosts that Barque has not said to keep off. */
async function bringHostsBack({ site, memory }: Trial): Promise<void> {
  const returning = Object.keys(memory.off).filter((host) => memory.off[host] === 'returns');
  if (returning.length === 0) return;
  site.say(`${returning.join(', ')} has power again`);
  await Promise.all(returning.map(site.powerOn));
  memory.off = Object.fromEntries(Object.entries(memory.off).filter(([host]) => !returning.includes(host)));
  await site.settle();
}

/**
 * Does what Barque advises until the cluster is healthy: first what the last command said, then what `status` says. A command is tried
 * again only after another has succeeded, or a host was changed for one.
 */
export async function followAdvice(trial: Trial, firstAdvice: readonly Advice[]): Promise<Failure | undefined> {
  const { site, memory } = trial;
  await bringHostsBack(trial);
  const tried = new Map<string, string>();
  const [succeeded, prepared] = [new Array<string>(), new Array<string>()];
  const keyOf = ({ args, purpose = '' }: Option) =>
    `${formatArgs(args).replace(/ --confirm \S+|(?<= -f) \S+/, '')}${purpose}${memory.copy === 'copy' ? ' (copy)' : ''}`;
  const findUntried = (options: readonly Option[]) => options.find((one) => !tried.has(keyOf(one)));
  const complete = async (all: readonly Advice[]) => (await Promise.all(all.map((one) => listOptions(trial, one)))).flat();
  let advice = firstAdvice;
  let withoutBackup: Option[] = [];
  let status: Awaited<ReturnType<typeof readStatus>> | undefined;
  for (let runs = 0, waits = 0; runs < maxRuns;) {
    // nobody goes on in a copy after deleting the cluster in the other
    memory.copy = memory.deletedBy ?? memory.copy;
    let option = findUntried([...withoutBackup, ...(await complete(advice)), ...(memory.owed ? [{ args: memory.owed }] : [])]);
    if (!option) {
      status ??= await readStatus(trial);
      if (status.isHealthy && listRemoved(site, (await trial.spec()).nodes).length === 0) return undefined;
      option =
        findUntried(await complete([...listAdvice(status.problems), ...(status.advice ?? [])])) ??
        findUntried(await listOwnOptions(trial));
    }
    if (!option && waits++ < 2) {
      await site.settle();
      status = undefined;
      continue;
    }
    if (!option) {
      const attempts = [...tried].map(([command, result]) => `${command}: ${result}`);
      return {
        kind: 'no way out',
        cause: [
          `status: ${listCodes({ problems: status?.problems ?? [] })
            .sort()
            .join(' ')}`,
          ...attempts.sort(),
        ].join('; '),
      };
    }
    const key = keyOf(option);
    await option.prepare?.();
    if (option.prepare && !prepared.includes(key)) tried.clear();
    if (option.prepare) prepared.push(key);
    const ended = await trial.run(option.args);
    // a second rotation has the same phases as the first
    if (ended.status === 0 && (!succeeded.includes(key) || option.args[1] === 'rotate-ca')) tried.clear();
    if (ended.status === 0) succeeded.push(key);
    tried.set(key, ended.status === 0 ? 'succeeds' : listCodes(ended).join(' '));
    // what was begun may have stopped etcd for good; the verdict excuses no lost write for a skipped backup
    const isContinued = option.args[0] === 'resume' || option.args === memory.owed;
    withoutBackup =
      isContinued && listCodes(ended).includes('backup.required') ? [{ args: [...option.args, '--skip-backup'] }] : [];
    // what is left of the earlier advice is still good after a refusal
    advice = hasStarted(ended) || ended.status === 0 ? adviceOf(ended) : [...adviceOf(ended), ...advice];
    if (hasStarted(ended) || ended.status === 0 || option.prepare) status = undefined;
    runs += Number(hasStarted(ended));
    if (listCodes(ended).some((code) => /(begun|rotation)-elsewhere/.test(code))) memory.copy = 'same';
  }
  return { kind: 'endless advice', cause: [...new Set(succeeded)].sort().join('; ') };
}
