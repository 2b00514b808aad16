import { practiceWords } from '../bundle/practice/words.ts';
import type { PlannedStep } from '../contract/plans.ts';
import type { Language, Words } from '../model/language.ts';
import { type RunOperation, titlesOf } from '../operations/requests.ts';
import { wordsOf } from '../operations/step-kinds.ts';
import { explainInWindow, type Problem } from '../problems/problem.ts';

/** A plan of an operation that was not started. */
export interface PlannedChange {
  readonly operation: RunOperation;
  readonly cluster: string;
  readonly practice: boolean;
  readonly notes: readonly Words[];
  readonly warnings: readonly { readonly problem: Problem }[];
  readonly steps: readonly Pick<PlannedStep, 'id' | 'title' | 'risk' | 'satisfied'>[];
}

const texts = {
  en: {
    title: 'Change request',
    risks: 'Risks',
    none: 'The preflight checks found none.',
    steps: 'Steps',
    final: 'cannot be undone',
    approval: 'Approved by, and date:',
  },
  zh: {
    title: '变更申请',
    risks: '风险',
    none: '预检未发现风险。',
    steps: '步骤',
    final: '不可撤销',
    approval: '审批人及日期：',
  },
};

/** Names come from the cluster, and must not become markup. */
const escaped = (text: string): string => text.replace(/\s+/g, ' ').replace(/[\\`*_<>[\]&]/g, '\\$&');

/** A document for whoever approves the change: Markdown, in Chinese and then in English. */
export const changeRequest = (change: PlannedChange): string =>
  (['zh', 'en'] as const).map((language) => part(change, language)).join('\n');

function part({ operation, cluster, practice, notes, warnings, steps }: PlannedChange, language: Language): string {
  const say = texts[language];
  const risks = warnings.flatMap(({ problem }) => {
    const { what, found, remedies } = explainInWindow(problem, language);
    return [
      `- ${escaped(`${problem.host === undefined ? '' : `${problem.host}: `}${what}`)}`,
      ...[found, ...remedies].map((line) => `  - ${escaped(line)}`),
    ];
  });
  const open = steps.filter(({ satisfied }) => !satisfied);
  const blocks = [
    [`# ${say.title}: ${titlesOf(operation, language).name}, ${escaped(cluster)}`],
    practice ? [`**${practiceWords[language].note}**`] : [],
    notes.map((note) => `- ${escaped(note[language])}`),
    [`## ${say.risks}`],
    risks.length > 0 ? risks : [say.none],
    [`## ${say.steps}`],
    open.map(
      ({ id, title, risk }, at) =>
        `${at + 1}. ${escaped(id.slice(title.length + 1))}: ${wordsOf(title, language)}${risk === 'irreversible' ? ` (**${say.final}**)` : ''}`,
    ),
    [say.approval],
  ];
  return blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => `${lines.join('\n')}\n`)
    .join('\n');
}
