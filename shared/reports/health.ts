// The cluster's current health in documents: the summary on the first page, and the findings as open issues.
import { allOf, faultsIn, type HealthReport } from '../cluster/health-report.ts';
import type { Language } from '../model/language.ts';
import type { Reader } from '../model/sentence.ts';
import { findingText, healthWords } from '../health/problems/words.ts';
import { explain, explainInWindow, type Problem } from '../problems/problem.ts';
import { type Made, minute } from './local-time.ts';
import { recordWords } from './record-words.ts';

/** The result of the health check run for a document, or the problems that prevented it. `at` is in ms since the epoch. */
export type PresentHealth = { readonly at: number } & (
  | { readonly report: HealthReport; readonly nodes: { readonly ready: number; readonly all: number } | undefined }
  | { readonly obstacles: readonly Problem[] }
);

export const isSeenHealthy = (health: PresentHealth): boolean => 'report' in health && health.report.verdict === 'healthy';

/** The maximum number of reasons in the summary, hosts in a row, and rows in a table. */
const limits = { obstacles: 4, hosts: 10, rows: 200 };

/** Strips the backticks around commands and names. */
const stripBackticks = (text: string): string => text.replaceAll('`', '');

function formatObstacles(obstacles: readonly Problem[], language: Language): string {
  const titles = new Set(obstacles.map((one) => stripBackticks(explainInWindow(one, language).what)));
  return recordWords[language].health.sentences([...titles].slice(0, limits.obstacles));
}

/** The result with its time, in one sentence. */
export function healthResult(health: PresentHealth, generatedAt: Made, language: Language): string {
  const msg = recordWords[language].health;
  const at = minute(health.at, generatedAt);
  return 'report' in health ? msg.checked(at, healthWords[language].verdicts[health.report.verdict]) : msg.unchecked(at);
}

/** The lines below the result. */
export function healthDetails(health: PresentHealth, language: Language): string[] {
  const msg = recordWords[language].health;
  if ('obstacles' in health) return [formatObstacles(health.obstacles, language), msg.earlierTests];
  const { report, nodes } = health;
  const { answers, ...questions } = healthWords[language];
  const { length: faults } = faultsIn(report);
  return [
    msg.answered(questions.works, answers[report.works]),
    msg.answered(questions.redundancy, answers[allOf(report.masters.map(({ survives }) => survives))]),
    msg.answered(questions.reboot, answers[allOf(report.reboots.map(({ comesBack }) => comesBack))]),
    ...(nodes ? [msg.nodes(nodes.ready, nodes.all)] : []),
    ...(faults > 0 ? [msg.faults(faults), msg.earlierTests] : []),
  ];
}

export type FindingRow = Readonly<Record<keyof (typeof recordWords)['en']['findingColumns'], string>>;

/**
 * The findings above advice level, with one row for all hosts that share a finding. A check that could not run gets a row too.
 */
export function findingRows(health: PresentHealth, language: Language, reader: Reader): FindingRow[] {
  const { health: msg, more: andMore } = recordWords[language];
  const { severities } = healthWords[language];
  if ('obstacles' in health) {
    const cause = formatObstacles(health.obstacles, language);
    return [{ severity: severities.unknown, host: '', cause, consequence: msg.unknownState, cure: msg.checkAgain }];
  }
  const groups = new Map<string, { readonly first: HealthReport['findings'][number]; readonly hosts: string[] }>();
  for (const finding of faultsIn(health.report)) {
    const { code, params, host } = finding.problem;
    const key = JSON.stringify([finding.severity, code, params]);
    const group = groups.get(key) ?? { first: finding, hosts: [] };
    groups.set(key, group);
    if (host !== undefined) group.hosts.push(host);
  }
  const rows = [...groups.values()].slice(0, limits.rows).map(({ first: { severity, problem }, hosts }): FindingRow => {
    const { cause, consequence } = findingText(problem, language);
    const { remedies } = (reader === 'window' ? explainInWindow : explain)(problem, language);
    return {
      severity: severities[severity],
      host: [
        ...hosts.slice(0, limits.hosts),
        ...(hosts.length > limits.hosts ? [andMore(hosts.length - limits.hosts)] : []),
      ].join(', '),
      cause: stripBackticks(cause),
      consequence: stripBackticks(consequence),
      cure: stripBackticks(msg.sentences(remedies)),
    };
  });
  const omitted = groups.size - rows.length;
  return omitted > 0 ? [...rows, { severity: '', host: '', cause: andMore(omitted), consequence: '', cure: '' }] : rows;
}
