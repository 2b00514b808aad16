import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import type { Language } from '../../../shared/model/language.ts';
import { titleIn } from '../../../shared/run/skipping.ts';
import { skipCost } from '../../../shared/run/step-kinds.ts';
import { openBundle } from '../../engine/bundle/bundle.ts';
import type { RunEnd } from '../../engine/operations/carried-out.ts';
import { deploy, type Undertaking } from '../../engine/operations/deploy.ts';
import { latestOrder } from '../../engine/journal/run-order.ts';
import { decideSkips, maySkip, withSkips } from '../../engine/journal/skips.ts';
import { specIn } from '../../engine/workspace/spec-text.ts';
import { warnOfEndOfLife } from '../end-of-life.ts';
import { exit, type Exit } from '../exit.ts';
import { missing, UsageError } from '../arguments.ts';
import { summaryText } from '../plan-text.ts';
import { openSession, type Session } from '../session.ts';
import type { Command, Invocation } from './command.ts';
import { runUnderLease } from './run-under-lease.ts';
import { delayOf, verifyLater } from './verify-later.ts';
import { minute } from '../../../shared/report/local-time.ts';
import { untilOf } from '../until.ts';

const words = {
  en: {
    begin: 'Start?',
    until: (time: string) => `After ${time} no step is started that cannot be undone.`,
    reaching: (hosts: number) => `Connecting to ${hosts} hosts, checking them and comparing them with the plan …`,
    stands: (dir: string) =>
      `The cluster is deployed and passed all tests. Kubeconfig, certificates and configuration are in ${dir}`,
    standsWithout: (dir: string) =>
      `The cluster is deployed, but steps were skipped. Kubeconfig, certificates and configuration are in ${dir}`,
    without: (step: string, cost: string) => `Skipped: ${step}. ${cost}`,
    orWithout: (skips: string) => `These failed steps can be skipped: ${skips}`,
    resume: (dir: string, local: string) =>
      `Finished steps are kept. After removing the cause, continue with: barque resume -w ${dir}${local}`,
    otherSpec:
      'The spec has changed since the run was started. The run continues with the earlier spec; to deploy the present one: barque apply',
  },
  zh: {
    begin: '开始吗？',
    until: (time: string) => `${time} 之后不再开始不可撤销的步骤。`,
    reaching: (hosts: number) => `正在连接 ${hosts} 台主机，检查并与计划比对……`,
    stands: (dir: string) => `集群已建成并通过验证。kubeconfig、证书与配置文件位于 ${dir}`,
    standsWithout: (dir: string) => `集群已建成，但有步骤被跳过。kubeconfig、证书与配置文件位于 ${dir}`,
    without: (step: string, cost: string) => `已跳过：${step}。${cost}`,
    orWithout: (skips: string) => `失败的步骤中可以跳过：${skips}`,
    resume: (dir: string, local: string) => `已完成的步骤会保留。排除故障后继续：barque resume -w ${dir}${local}`,
    otherSpec: '当前配置与该次运行所用的配置不同；将按当时的配置继续。如需部署当前配置：barque apply',
  },
};

/**
 * `barque apply`: deploys a cluster, from the spec to the final tests. On a finished cluster without changes it changes nothing.
 * Without a spec, it first asks for what one needs.
 */
export const apply: Command = async (invocation) => {
  const { arguments: given, console, signal } = invocation;
  const until = untilOf(given.until);
  const { bundle } = given;
  if (bundle === undefined) throw missing('-b BUNDLE', '-b 离线包');
  const minutes = delayOf(given['verify-after']);
  const isGiven = given.file !== undefined || given.workspace !== undefined;
  const asks = !isGiven && console.interactive && !given.yes && !given.json;
  const file = asks ? await askedSpec(invocation, bundle) : given.file;
  const session = await openSession({ ...given, file }, console, true, signal);
  // a spec that was just asked for has had its warning
  if (!asks && !session.workspace.cluster.practice) warnOfEndOfLife(console, session.spec.kubernetes.version);
  const end = await applyFor(invocation, session, bundle, until);
  if (end !== exit.success || minutes === undefined) return end;
  return verifyLater(minutes, console, signal, () =>
    deployUnderLease(invocation, session, { bundle, accepted: acceptedIn(session), skipped: [], purpose: 'verify' }),
  );
};

/** Asks for a spec with the bundle's version of Kubernetes. What that needs is loaded only then. */
async function askedSpec({ console, signal }: Invocation, path: string): Promise<string> {
  const { askForSpec } = await import('../new-spec.ts');
  const bundle = await openBundle(path, signal);
  await bundle.close();
  return await askForSpec(console, { kubernetes: bundle.manifest.kubernetes }, signal);
}

/** Deploys the session's spec. Skipped steps of earlier runs are tried again. */
export const applyFor = (invocation: Invocation, session: Session, bundle: string, until?: Date): Promise<Exit> =>
  deployUnderLease(invocation, session, { bundle, accepted: acceptedIn(session), skipped: [], purpose: 'deploy' }, until);

/**
 * `barque resume`: continues the latest run with the spec and bundle that it was started with, whether by the command line or the
 * wizard. Finished work is recognised on the hosts.
 */
export const resume: Command = async (invocation) => {
  const { arguments: given, console, signal } = invocation;
  const until = untilOf(given.until);
  const session = await openSession(given, console, false, signal);
  const { workspace, who } = session;
  const order = await latestOrder(workspace);
  if (order === undefined) throw new ProblemError(problem('engine.nothing-to-resume', { path: workspace.dir }));
  if (until !== undefined && order.operation !== 'deploy')
    throw new UsageError({ en: '--until is only for deployments', zh: '--until 仅用于部署' });
  if (order.spec !== session.yaml) console.note(words[console.language].otherSpec);
  const decided = await decideSkips(workspace, given.skip, who, Date.now(), signal);
  const skipped = withSkips(order.skipped, decided);
  const ordered = { ...session, spec: specIn(order.spec), yaml: order.spec };
  // loaded only here, so that an apply does not wait for them
  if (order.operation === 'renew')
    return (await import('./certs-renew.ts')).renewFor(invocation, ordered, {
      groups: order.groups,
      nodes: order.nodes,
      skipped,
    });
  if (order.operation !== 'deploy') {
    const { operateFor, typedName } = await import('./operate.ts');
    const asksAgain = (order.operation === 'reset' || order.operation === 'restore') && order.cluster === '';
    const request = asksAgain ? { ...order, cluster: await typedName(invocation, ordered, order.operation) } : order;
    return operateFor(invocation, ordered, request, skipped);
  }
  const { accepted } = order;
  return deployUnderLease(
    invocation,
    ordered,
    { bundle: given.bundle ?? order.bundle, accepted, skipped, purpose: 'deploy' },
    until,
  );
};

/**
 * `barque verify`: runs every test, including those that start pods. If something would have to be changed, it reports that and
 * changes nothing.
 */
export const verify: Command = async (invocation) => {
  const { arguments: given, console, signal } = invocation;
  const session = await openSession(given, console, false, signal);
  const bundle = given.bundle ?? session.deployed?.bundle;
  if (bundle === undefined) throw missing('-b BUNDLE', '-b 离线包');
  return deployUnderLease(invocation, session, { bundle, accepted: acceptedIn(session), skipped: [], purpose: 'verify' });
};

const acceptedIn = ({ deployed }: Session): Ordered['accepted'] => deployed?.accepted ?? [];

type Ordered = Pick<Undertaking, 'bundle' | 'accepted' | 'skipped' | 'purpose'>;

async function deployUnderLease(invocation: Invocation, session: Session, ordered: Ordered, until?: Date): Promise<Exit> {
  const { arguments: given, console, signal } = invocation;
  const say = words[console.language];
  return runUnderLease(
    invocation,
    session,
    (run, progress) => {
      if (until) progress.note(say.until(minute(until.getTime(), { offset: -until.getTimezoneOffset() })));
      progress.note(say.reaching(session.spec.nodes.length));
      return deploy(
        { ...session, ...ordered, run, until: until?.getTime(), allowUnsigned: given['allow-unsigned'] },
        {
          doing: () => undefined,
          decided: ({ warnings }) => console.warnings(warnings),
          begin: async (deployment) => {
            progress.note(summaryText(deployment, console.language));
            return given.yes || (console.interactive && (await console.confirm(say.begin, signal)));
          },
          event: progress.event,
        },
        signal,
      );
    },
    // tests that failed are no reason to continue an earlier run
    (end) => (ordered.purpose === 'verify' && end.outcome !== 'success' ? [] : endLines(end, session, console.language, signal)),
  );
}

/** The last messages of a run: how to continue, and the consequences of skipped steps. */
async function endLines(
  { outcome, skipped }: RunEnd,
  { workspace, reach: { local } }: Session,
  language: Language,
  signal: AbortSignal,
): Promise<string[]> {
  const say = words[language];
  const without = skipped.map((step) => say.without(step, skipCost(titleIn(step), language) ?? ''));
  if (outcome === 'success') return [(skipped.length > 0 ? say.standsWithout : say.stands)(workspace.exports), ...without];
  const may = outcome === 'failed' ? await maySkip(workspace, signal) : [];
  const skips = may.map((step) => `--skip ${step}`).join(' ');
  const here = local === undefined ? '' : ` --local ${local}`;
  return [say.resume(workspace.dir, here), ...(may.length > 0 ? [say.orWithout(skips)] : []), ...without];
}
