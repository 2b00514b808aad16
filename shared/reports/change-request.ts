import { practiceLabels } from '../bundle/practice/labels.ts';
import type { PlannedStep } from '../contract/plans.ts';
import type { Language, LocalizedText } from '../model/language.ts';
import { type RunOperation, titlesOf } from '../operations/requests.ts';
import { stepLabel } from '../operations/step-kinds.ts';
import { explainForUi, type Problem } from '../problems/problem.ts';

/** The plan of an operation that has not been started. */
export interface PlannedChange {
  readonly operation: RunOperation;
  readonly cluster: string;
  /** Whether the cluster is simulated. */
  readonly practice: boolean;
  readonly notes: readonly LocalizedText[];
  readonly warnings: readonly { readonly problem: Problem }[];
  readonly steps: readonly Pick<PlannedStep, 'id' | 'title' | 'risk' | 'satisfied'>[];
}

const messages = {
  en: {
    title: 'Change request',
    risks: 'Risks',
    none: 'The preflight checks found none.',
    steps: 'Steps',
    irreversible: 'cannot be undone',
    approval: 'Approved by, and date:',
  },
  zh: {
    title: '变更申请',
    risks: '风险',
    none: '预检未发现风险。',
    steps: '步骤',
    irreversible: '不可撤销',
    approval: '审批人及日期：',
  },
};

/** Names come from the cluster, and must not become markup. */
const escapeMarkdown = (text: string): string => text.replace(/\s+/g, ' ').replace(/[\\`*_<>[\]&]/g, '\\$&');

/** Renders the change request for approval as Markdown, in Chinese and then in English. */
export const renderChangeRequest = (change: PlannedChange): string =>
  (['zh', 'en'] as const).map((language) => renderInLanguage(change, language)).join('\n');

function renderInLanguage({ operation, cluster, practice, notes, warnings, steps }: PlannedChange, language: Language): string {
  const msg = messages[language];
  const risks = warnings.flatMap(({ problem }) => {
    const { what, found, remedies } = explainForUi(problem, language);
    return [
      `- ${escapeMarkdown(`${problem.host === undefined ? '' : `${problem.host}: `}${what}`)}`,
      ...[found, ...remedies].map((line) => `  - ${escapeMarkdown(line)}`),
    ];
  });
  const pending = steps.filter(({ satisfied }) => !satisfied);
  const blocks = [
    [`# ${msg.title}: ${titlesOf(operation, language).name}, ${escapeMarkdown(cluster)}`],
    practice ? [`**${practiceLabels[language].note}**`] : [],
    notes.map((note) => `- ${escapeMarkdown(note[language])}`),
    [`## ${msg.risks}`],
    risks.length > 0 ? risks : [msg.none],
    [`## ${msg.steps}`],
    pending.map(
      ({ id, title, risk }, index) =>
        `${index + 1}. ${escapeMarkdown(id.slice(title.length + 1))}: ${stepLabel(title, language)}${risk === 'irreversible' ? ` (**${msg.irreversible}**)` : ''}`,
    ),
    [msg.approval],
  ];
  return blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => `${lines.join('\n')}\n`)
    .join('\n');
}
