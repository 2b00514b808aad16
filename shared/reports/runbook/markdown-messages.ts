import type { Language } from '../../model/language.ts';

/** The messages of the runbook. */
export interface RunbookMessages {
  readonly title: (cluster: string) => string;
  /** Punctuation by language: a list, a label with its text, and a parenthetical. */
  readonly joinList: (items: readonly string[]) => string;
  readonly labelled: (label: string, text: string) => string;
  readonly parenthesize: (text: string) => string;
  readonly summary: (steps: number, hosts: number, irreversible: number) => string;
  readonly nothing: string;
  readonly changes: string;
  readonly services: string;
  readonly noServices: string;
  readonly undo: string;
  readonly irreversibleSteps: string;
  readonly details: string;
  readonly risk: Readonly<Record<'read-only' | 'reversible' | 'irreversible', string>>;
}

export const runbookMessages: Readonly<Record<Language, RunbookMessages>> = {
  en: {
    title: (cluster) => `Planned changes for the cluster ${cluster}`,
    joinList: (items) => items.join(', '),
    labelled: (label, text) => `${label}: ${text}`,
    parenthesize: (text) => ` (${text})`,
    summary: (steps, hosts, irreversible) =>
      `${steps} steps on ${hosts} hosts make changes. ${irreversible} of them cannot be undone; these are marked.`,
    nothing: 'No changes: everything is up to date.',
    changes: 'What changes',
    services: 'systemd units that are started, restarted or stopped',
    noServices: 'None.',
    undo: 'Rollback',
    irreversibleSteps:
      'Steps that cannot be undone individually: {steps}. Removing the cluster from this host deletes all cluster data on the host.',
    details: 'Full diff',
    risk: { 'read-only': 'changes nothing', reversible: 'can be undone', irreversible: 'cannot be undone' },
  },
  zh: {
    title: (cluster) => `集群 ${cluster} 的变更内容`,
    joinList: (items) => items.join('、'),
    labelled: (label, text) => `${label}：${text}`,
    parenthesize: (text) => `（${text}）`,
    summary: (steps, hosts, irreversible) =>
      `${hosts} 台主机上有 ${steps} 个步骤会做更改，其中 ${irreversible} 个无法撤销，已标明。`,
    nothing: '无需更改：所有内容均已符合要求。',
    changes: '更改内容',
    services: '启动、重启或停止的 systemd 单元',
    noServices: '无。',
    undo: '如何撤销',
    irreversibleSteps: '无法单独撤销的步骤：{steps}。从该主机移除集群会删除集群中保存的全部内容。',
    details: '全部差异',
    risk: { 'read-only': '不做更改', reversible: '可撤销', irreversible: '不可撤销' },
  },
};
