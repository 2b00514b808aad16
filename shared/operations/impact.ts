// The impact summary in an operation's confirmation prompt: what is interrupted, what is lost, what is kept, and the duration.
import { lacksRedundancy } from '../spec/roles.ts';
import { z } from 'zod';
import type { Language, LocalizedText } from '../model/language.ts';
import type { Step } from '../plan/plan.ts';
import type { StepKind } from '../plan/step-kind.ts';
import type { Problem } from '../problems/problem.ts';

const text = z.strictObject({ en: z.string().max(4000), zh: z.string().max(4000) });

export const impact = z.strictObject({
  /** Absent if nothing is lost. */
  lost: text.optional(),
  kept: text,
  /** Absent if nothing is interrupted. */
  interrupted: text.optional(),
  /** The estimated duration. */
  seconds: z.number().min(0),
  /** How to roll back, for the change request document. */
  rollback: text.optional(),
  /**
   * Why a name must be typed before the run starts; absent if a click is enough. `outage`: workloads stop, or those of several
   * nodes are evicted.
   */
  risk: z.enum(['data-loss', 'outage', 'irreversible']).optional(),
  /** The node whose name is typed instead of the cluster's. */
  node: z.string().optional(),
});
export type Impact = z.infer<typeof impact>;

/** The properties of a plan that its impact is derived from. */
export interface PlanFacts {
  /** The steps that change something. */
  readonly steps: readonly Pick<Step, 'id' | 'title' | 'phase' | 'host' | 'risk'>[];
  /** The names of the masters that the run reaches. */
  readonly masters: readonly string[];
  /** The same for the hosts with an etcd member. */
  readonly etcdHosts: readonly string[];
  /** Whether the run backs up etcd. `steps` does not tell: saving a snapshot has no diff before the snapshot exists. */
  readonly takesBackup: boolean;
  /** Whether the run creates the cluster. */
  readonly isNewCluster: boolean;
  /** Whether all masters restart at the same time, as they must with expired certificates. */
  readonly isAllAtOnce: boolean;
  /** Whether the run turns off the masters' automatic certificate renewal. */
  readonly stopsAutoRenewal?: boolean;
  /** Whether the run installs a chart, or restarts an application's pods. */
  readonly changesApplications?: boolean;
  readonly warnings?: readonly Problem[];
  /** The duration of the plan's critical path, by the typical durations of its steps. */
  readonly typicalSeconds: number;
}

export type DescribeImpact<Request> = (request: Request, plan: PlanFacts) => Impact;

/** The nodes that a plan's steps of these kinds act on. */
export function targetsOf({ steps }: Pick<PlanFacts, 'steps'>, ...kinds: readonly StepKind[]): string[] {
  const matching = steps.filter(({ title }) => kinds.some((kind) => kind.title === title));
  // a step's id is `title/node`, with `@stage` in a plan of several stages
  return [...new Set(matching.map(({ id, title }) => id.slice(title.length + 1).replace(/@.*/, '')))];
}

/** Up to three names, or else their number. */
export const nameNodes = (names: readonly string[]): LocalizedText =>
  names.length > 3
    ? { en: `${names.length} nodes`, zh: `${names.length} 个节点` }
    : { en: names.join(', '), zh: `节点 ${names.join('、')} ` };

/** Joins the sentences that apply; undefined if none does. */
export function sentences(first: LocalizedText, ...others: readonly (LocalizedText | false | undefined)[]): LocalizedText;
export function sentences(...parts: readonly (LocalizedText | false | undefined)[]): LocalizedText | undefined;
export function sentences(...parts: readonly (LocalizedText | false | undefined)[]): LocalizedText | undefined {
  const present = parts.filter((part) => part !== false && part !== undefined);
  return present.length === 0
    ? undefined
    : { en: present.map(({ en }) => en).join(' '), zh: present.map(({ zh }) => zh).join('') };
}

export const everythingKept: LocalizedText = {
  en: 'All Kubernetes objects and the data in persistent volumes.',
  zh: '所有 Kubernetes 对象和持久卷中的数据。',
};

export const podsKeepRunning: LocalizedText = { en: 'Your pods keep running.', zh: '业务 Pod 继续运行。' };

export const manualEditsLost: LocalizedText = {
  en: 'Manual edits to the files that Barque manages.',
  zh: '对 Barque 所管理文件的手工修改。',
};

/** What a drain loses. */
export const lostByDrain = ({ losePods }: { readonly losePods?: boolean | undefined }): LocalizedText =>
  losePods === true
    ? {
        en: 'Pods without a controller, and the emptyDir data of evicted pods.',
        zh: '没有控制器管理的 Pod，以及被驱逐 Pod 的 emptyDir 数据。',
      }
    : { en: 'The emptyDir data of evicted pods.', zh: '被驱逐 Pod 的 emptyDir 数据。' };

/** What a rolling restart of the control plane means for the API. With fewer than three members, etcd loses its quorum. */
export const rollingApiRestart = (plan: Pick<PlanFacts, 'masters' | 'etcdHosts'>): LocalizedText =>
  lacksRedundancy(plan)
    ? { en: 'The API is unavailable while a master restarts its control plane.', zh: 'master 重启控制平面期间 API 不可用。' }
    : { en: 'The API servers restart one at a time, so the API stays available.', zh: 'API server 逐个重启，API 保持可用。' };

/** What new certificates on the masters mean for the API. */
export const controlPlaneRestarts = (plan: Pick<PlanFacts, 'masters' | 'etcdHosts' | 'isAllAtOnce'>): LocalizedText =>
  plan.isAllAtOnce
    ? {
        en: 'All masters restart their control plane at once, and the API is unavailable meanwhile.',
        zh: '所有 master 同时重启控制平面，期间 API 不可用。',
      }
    : rollingApiRestart(plan);

const messages = {
  en: {
    labels: { downtime: 'Downtime', lost: 'Lost', kept: 'Kept', duration: 'Duration' },
    nothingLost: 'Nothing.',
    nothingInterrupted: 'Nothing is interrupted.',
    duration: (minutes: number) => (minutes <= 1 ? 'About a minute or less.' : `About ${minutes} minutes.`),
    risks: {
      'data-loss': 'This deletes data.',
      outage: 'This disrupts workloads.',
      irreversible: 'This cannot be undone.',
    },
    typeCluster: (name: string) => ` To confirm, type the cluster's name: ${name}`,
    typeNode: (name: string) => ` To confirm, type the node's name: ${name}`,
  },
  zh: {
    labels: { downtime: '中断', lost: '丢失', kept: '保留', duration: '用时' },
    nothingLost: '无。',
    nothingInterrupted: '不会中断任何服务。',
    duration: (minutes: number) => (minutes <= 1 ? '不到 1 分钟。' : `约 ${minutes} 分钟。`),
    risks: { 'data-loss': '此操作会删除数据。', outage: '此操作会影响业务。', irreversible: '此操作不可撤销。' },
    typeCluster: (name: string) => `请输入集群名称以确认：${name}`,
    typeNode: (name: string) => `请输入节点名称以确认：${name}`,
  },
};

/** The rows of the impact summary (downtime, lost, kept and duration), each with its label. */
export function impactRows({ lost, kept, interrupted, seconds }: Impact, language: Language): [label: string, text: string][] {
  const { labels, nothingLost, nothingInterrupted, duration } = messages[language];
  return [
    [labels.downtime, interrupted?.[language] ?? nothingInterrupted],
    [labels.lost, lost?.[language] ?? nothingLost],
    [labels.kept, kept[language]],
    [labels.duration, duration(Math.ceil(seconds / 60))],
  ];
}

export const impactLines = (described: Impact, language: Language): string[] =>
  impactRows(described, language).map((row) => row.join(language === 'zh' ? '：' : ': '));

/** The name that must be typed before a run starts, and the prompt for it. */
export interface NameGuard {
  readonly name: string;
  readonly isNode: boolean;
  readonly prompt: string;
}

/** @returns undefined if the run is not risky */
export function nameGuard(
  { risk, node }: Pick<Impact, 'risk' | 'node'>,
  cluster: string,
  language: Language,
): NameGuard | undefined {
  const { risks, typeCluster, typeNode } = messages[language];
  const request = node === undefined ? typeCluster(cluster) : typeNode(node);
  return risk && { name: node ?? cluster, isNode: node !== undefined, prompt: `${risks[risk]}${request}` };
}
