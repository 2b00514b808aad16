import { causesOf } from '../../shared/problems/cause-of.ts';
import { explain, isNotice, type Problem } from '../../shared/problems/problem.ts';
import type { Language } from '../../shared/model/language.ts';
import { sentencesFor } from '../../shared/model/sentence.ts';

const words = {
  en: {
    cause: 'cause',
    says: 'says',
    run: 'on the host',
    found: 'found',
    expected: 'expected',
    todo: 'to do',
    evidence: 'it said',
    line: (line: number) => `line ${line}: `,
  },
  zh: {
    cause: '原因',
    says: '提示',
    run: '在主机上',
    found: '实际',
    expected: '期望',
    todo: '处理',
    evidence: '输出',
    line: (line: number) => `第 ${line} 行：`,
  },
} as const;

/** How many of the last lines of a host's output are shown. The window and the journal have all of them. */
const SHOWN = 20;

/**
 * A problem as lines of text: host, what happened, the known cause, what was found and expected, what to do, and the end of the
 * host's output.
 */
export function problemLines(problem: Problem, language: Language): string[] {
  const text = explain(problem, language);
  const w = words[language];
  const { path, line } = problem.params;
  const where = problem.code.startsWith('spec.') && path !== undefined && typeof line === 'number' ? w.line(line) : '';
  return [
    `${problem.host === undefined ? '' : `${problem.host}: `}${where}${text.what}  [${problem.code}]`,
    ...causeLines(problem, language),
    ...(isNotice(problem) ? [text.found, text.expected] : [`${w.found}: ${text.found}`, `${w.expected}: ${text.expected}`]).map(
      (said) => `    ${said}`,
    ),
    ...text.remedies.map((remedy) => `    ${w.todo}: ${remedy}`),
    ...(problem.code === 'drift.file-edited'
      ? (problem.evidence ?? []).map((line) => `        ${line}`)
      : (problem.evidence ?? []).slice(-SHOWN).map((line) => `    ${w.evidence}: ${line}`)),
  ];
}

function causeLines(problem: Problem, language: Language): string[] {
  const [first] = causesOf(problem);
  if (first === undefined) return [];
  const { cause, line, named } = first;
  const { what, todo } = cause.words[language](...named);
  const w = words[language];
  return [
    `    ${w.cause}: ${what}`,
    `    ${cause.of} ${w.says}: ${line}`,
    ...sentencesFor('cli', todo).map((one) => `    ${w.todo}: ${one}`),
    ...(cause.commands?.(...named) ?? []).map((command) => `    ${w.run}: ${command}`),
  ];
}
