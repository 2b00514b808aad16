import { practiceLabels } from '../bundle/practice/labels.ts';
import type { PlannedStep } from '../contract/plans.ts';
import type { Language, LocalizedText } from '../model/language.ts';
import { type RunOperation, titlesOf } from '../operations/requests.ts';
import { stepLabel } from '../operations/step-kinds.ts';
import { stepTarget } from '../operations/summary.ts';
import { explainForUi, type Problem } from '../problems/problem.ts';
import { type Impact, impactLines } from '../operations/impact.ts';

/** The plan of an operation that has not been started. */
export interface PlannedChange {
  readonly operation: RunOperation;
  readonly cluster: string;
  /** Whether the cluster is simulated. */
  readonly practice: boolean;
  readonly impact?: Impact | undefined;
  /** The local time at which the maintenance window ends, such as `05:30`. */
  readonly windowEnd?: string | undefined;
  readonly notes: readonly LocalizedText[];
  readonly warnings: readonly { readonly problem: Problem }[];
  readonly steps: readonly Pick<PlannedStep, 'id' | 'title' | 'risk' | 'satisfied'>[];
}

const messages = {
  en: {
    title: 'Change request',
    risks: 'Risks',
    none: 'The preflight checks found no risks.',
    steps: 'Steps',
    irreversible: 'cannot be undone',
    impact: 'Impact',
    window: 'Maintenance window',
    windowStart: 'Start:',
    windowEnd: (time: string) => `End: ${time}. After this time, the run does not start any drain or irreversible step.`,
    openWindowEnd: 'End:',
    rollback: 'Rollback',
    approval: 'Approval',
    signatureColumns: ['Role', 'Name', 'Date', 'Signature'],
    roles: ['Requested by', 'Approved by', 'Carried out by'],
  },
  zh: {
    title: '变更申请',
    risks: '风险',
    none: '预检未发现风险。',
    steps: '步骤',
    irreversible: '不可撤销',
    impact: '影响',
    window: '维护窗口',
    windowStart: '开始：',
    windowEnd: (time: string) => `结束：${time}。此后不再开始排空或不可撤销的步骤。`,
    openWindowEnd: '结束：',
    rollback: '回退方案',
    approval: '审批',
    signatureColumns: ['角色', '姓名', '日期', '签字'],
    roles: ['申请人', '审批人', '执行人'],
  },
};

/** The content of a change request in one language, as plain text. */
export interface ChangeRequestContent {
  readonly title: string;
  /** Says that the cluster is simulated. */
  readonly practiceNote: string | undefined;
  readonly sections: readonly {
    readonly heading: string;
    readonly isNumbered?: true;
    readonly items: readonly {
      readonly text: string;
      readonly details?: readonly string[];
      readonly flag?: string | undefined;
    }[];
  }[];
  readonly approval: { readonly heading: string; readonly columns: readonly string[]; readonly roles: readonly string[] };
}

export function buildChangeRequest(change: PlannedChange, language: Language): ChangeRequestContent {
  const { operation, cluster, practice, impact, windowEnd, notes, warnings, steps } = change;
  const msg = messages[language];
  const section = (heading: string, lines: readonly string[]) => ({ heading, items: lines.map((text) => ({ text })) });
  const risks = warnings.map(({ problem }) => {
    const { what, found, remedies } = explainForUi(problem, language);
    return { text: `${problem.host === undefined ? '' : `${problem.host}: `}${what}`, details: [found, ...remedies] };
  });
  const pending = steps
    .filter(({ satisfied }) => !satisfied)
    .map(({ id, title, risk }) => ({
      text: `${stepTarget({ id, title })}: ${stepLabel(title, language)}`,
      flag: risk === 'irreversible' ? msg.irreversible : undefined,
    }));
  return {
    title: `${msg.title}: ${titlesOf(operation, language).name}, ${cluster}`,
    practiceNote: practice ? practiceLabels[language].note : undefined,
    sections: [
      section(msg.impact, [...(impact ? impactLines(impact, language) : []), ...notes.map((note) => note[language])]),
      section(msg.window, [msg.windowStart, windowEnd === undefined ? msg.openWindowEnd : msg.windowEnd(windowEnd)]),
      risks.length > 0 ? { heading: msg.risks, items: risks } : section(msg.risks, [msg.none]),
      section(msg.rollback, impact?.rollback ? [impact.rollback[language]] : []),
      { heading: msg.steps, isNumbered: true as const, items: pending },
    ].filter(({ items }) => items.length > 0),
    approval: { heading: msg.approval, columns: msg.signatureColumns, roles: msg.roles },
  };
}

/** Names come from the cluster, and must not become markup. */
const escapeMarkdown = (text: string): string => text.replace(/\s+/g, ' ').replace(/[\\`*_<>[\]&]/g, '\\$&');

/** Renders the change request for approval as Markdown, in Chinese and then in English. */
export const renderChangeRequest = (change: PlannedChange): string =>
  (['zh', 'en'] as const).map((language) => renderMarkdown(buildChangeRequest(change, language))).join('\n');

function renderMarkdown({ title, practiceNote, sections, approval }: ChangeRequestContent): string {
  const row = (cells: readonly string[]) => `| ${approval.columns.map((_, index) => cells[index] ?? '').join(' | ')} |`;
  const blocks = [
    [`# ${escapeMarkdown(title)}`],
    ...(practiceNote === undefined ? [] : [[`**${practiceNote}**`]]),
    ...sections.flatMap(({ heading, isNumbered, items }) => [
      [`## ${heading}`],
      items.flatMap(({ text, details = [], flag }, index) => [
        `${isNumbered ? `${index + 1}.` : '-'} ${escapeMarkdown(text)}${flag === undefined ? '' : ` (**${flag}**)`}`,
        ...details.map((line) => `  - ${escapeMarkdown(line)}`),
      ]),
    ]),
    [`## ${approval.heading}`],
    [row(approval.columns), row(approval.columns.map(() => '---')), ...approval.roles.map((role) => row([role]))],
  ];
  return blocks.map((lines) => `${lines.join('\n')}\n`).join('\n');
}
