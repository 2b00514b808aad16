import { allOf, type Answer, type HealthReport } from '../../shared/cluster/health-report.ts';
import type { Language } from '../../shared/model/language.ts';
import { healthLabels } from '../../shared/health/problems/labels.ts';
import { padTo } from './columns.ts';
import { formatProblem } from './explain.ts';

const messages = {
  en: { findings: 'findings', more: (count: number) => `${count} more; use --json to see all`, none: 'none' },
  zh: { findings: '发现的问题', more: (count: number) => `另有 ${count} 项；--json 包含全部`, none: '无' },
};

const maxFindings = 50;
const maxHosts = 10;

/**
 * Formats the health summary: whether the cluster works, survives the loss of a master, and survives a reboot.
 * Each names the hosts that fail the check.
 */
export function formatHealthAnswers({ works, masters, reboots }: HealthReport, language: Language): string[] {
  const msg = healthLabels[language];
  const line = (question: string, answers: readonly (readonly [host: string, answer: Answer])[]): string => {
    const overall = allOf(answers.map(([, answer]) => answer));
    const hosts =
      overall === 'yes' ? [] : answers.filter(([host, answer]) => answer === overall && host !== '').map(([host]) => host);
    const hostList = [...hosts.slice(0, maxHosts), ...(hosts.length > maxHosts ? ['…'] : [])].join(', ');
    return `  ${padTo(question, 43)} ${overall === 'yes' ? msg.answers.yes : msg.answers[overall].toUpperCase()}${hostList && `: ${hostList}`}`;
  };
  return [
    line(msg.works, [['', works]]),
    line(
      msg.redundancy,
      masters.map(({ host, survives }) => [host, survives]),
    ),
    line(
      msg.reboot,
      reboots.map(({ host, comesBack: survivesReboot }) => [host, survivesReboot]),
    ),
  ];
}

export function formatFindings({ findings }: HealthReport, language: Language): string[] {
  const msg = messages[language];
  return [
    msg.findings,
    ...findings.slice(0, maxFindings).flatMap(({ severity, problem }) => {
      const [title = '', ...rest] = formatProblem(problem, language);
      const label = healthLabels[language].severities[severity];
      return [`  ${severity === 'advice' ? label : label.toUpperCase()}  ${title}`, ...rest.map((one) => `  ${one}`)];
    }),
    ...(findings.length > maxFindings ? [`  ${msg.more(findings.length - maxFindings)}`] : []),
    ...(findings.length === 0 ? [`  ${msg.none}`] : []),
  ];
}
