import { allOf, type Answer, type HealthReport } from '../../shared/cluster/health-report.ts';
import type { Language } from '../../shared/model/language.ts';
import { healthWords } from '../../shared/health/problems/words.ts';
import { padTo } from './columns.ts';
import { problemLines } from './explain.ts';

const words = {
  en: { health: 'health', findings: 'findings', more: (count: number) => `${count} more; --json has all of them`, none: 'none' },
  zh: { health: '健康状况', findings: '发现的问题', more: (count: number) => `另有 ${count} 项；--json 包含全部`, none: '无' },
};

const mostFindings = 50;
const mostHosts = 10;

/** The three answers, each with the hosts for which it is not yes. */
export function answerLines({ works, masters, reboots }: HealthReport, language: Language): string[] {
  const w = healthWords[language];
  const line = (question: string, answers: readonly (readonly [host: string, answer: Answer])[]): string => {
    const overall = allOf(answers.map(([, answer]) => answer));
    const hosts =
      overall === 'yes' ? [] : answers.filter(([host, answer]) => answer === overall && host !== '').map(([host]) => host);
    const named = [...hosts.slice(0, mostHosts), ...(hosts.length > mostHosts ? ['…'] : [])].join(', ');
    return `  ${padTo(question, 43)} ${overall === 'yes' ? w.answers.yes : w.answers[overall].toUpperCase()}${named && `: ${named}`}`;
  };
  return [
    words[language].health,
    line(w.works, [['', works]]),
    line(
      w.redundancy,
      masters.map(({ host, survives }) => [host, survives]),
    ),
    line(
      w.reboot,
      reboots.map(({ host, comesBack }) => [host, comesBack]),
    ),
  ];
}

export function findingLines({ findings }: HealthReport, language: Language): string[] {
  const w = words[language];
  return [
    w.findings,
    ...findings.slice(0, mostFindings).flatMap(({ severity, problem }) => {
      const [title = '', ...rest] = problemLines(problem, language);
      const word = healthWords[language].severities[severity];
      return [`  ${severity === 'advice' ? word : word.toUpperCase()}  ${title}`, ...rest.map((one) => `  ${one}`)];
    }),
    ...(findings.length > mostFindings ? [`  ${w.more(findings.length - mostFindings)}`] : []),
    ...(findings.length === 0 ? [`  ${w.none}`] : []),
  ];
}
