import type { Language } from '../../model/language.ts';

/** What a plan is said with. */
export interface RunbookWords {
  readonly title: (cluster: string) => string;
  /** The language's punctuation: several things, what a text is about and the text, something beside the line. */
  readonly listed: (things: readonly string[]) => string;
  readonly about: (what: string, text: string) => string;
  readonly aside: (text: string) => string;
  readonly summary: (steps: number, hosts: number, forever: number) => string;
  readonly nothing: string;
  readonly changes: string;
  readonly services: string;
  readonly noServices: string;
  readonly undo: string;
  readonly forever: string;
  readonly details: string;
  readonly step: string;
  readonly risk: Readonly<Record<'read-only' | 'reversible' | 'irreversible', string>>;
}

export const runbookWords: Readonly<Record<Language, RunbookWords>> = {
  en: {
    title: (cluster) => `What will be changed for the cluster ${cluster}`,
    listed: (things) => things.join(', '),
    about: (what, text) => `${what}: ${text}`,
    aside: (text) => ` (${text})`,
    summary: (steps, hosts, forever) =>
      `${steps} steps on ${hosts} hosts change something. ${forever} of them cannot be undone; they are marked.`,
    nothing: 'Nothing is to be changed: everything is up to date.',
    changes: 'What changes',
    services: 'systemd units that are started, restarted or stopped',
    noServices: 'None.',
    undo: 'How it is undone',
    forever:
      'Steps that cannot be undone one by one: {steps}. Removing the cluster from this host removes everything that is kept in it.',
    details: 'Every difference',
    step: 'Step',
    risk: { 'read-only': 'changes nothing', reversible: 'can be undone', irreversible: 'cannot be undone' },
  },
  zh: {
    title: (cluster) => `集群 ${cluster} 的变更内容`,
    listed: (things) => things.join('、'),
    about: (what, text) => `${what}：${text}`,
    aside: (text) => `（${text}）`,
    summary: (steps, hosts, forever) => `${hosts} 台主机上有 ${steps} 个步骤会做更改，其中 ${forever} 个无法撤销，已标明。`,
    nothing: '无需更改：所有内容均已符合要求。',
    changes: '更改内容',
    services: '启动、重启或停止的 systemd 单元',
    noServices: '无。',
    undo: '如何撤销',
    forever: '无法单独撤销的步骤：{steps}。从该主机移除集群会删除集群中保存的全部内容。',
    details: '全部差异',
    step: '步骤',
    risk: { 'read-only': '不做更改', reversible: '可撤销', irreversible: '不可撤销' },
  },
};
