// What the documents say of the cluster's present health: the statement on the first page, and the findings as open points.
import { allOf, faultsIn, type HealthReport } from '../cluster/health-report.ts';
import type { Language } from '../model/language.ts';
import type { Reader } from '../model/sentence.ts';
import { findingText, healthWords } from '../health/problems/words.ts';
import { explain, explainInWindow, type Problem } from '../problems/problem.ts';
import { type Made, minute } from './local-time.ts';
import { recordWords } from './record-words.ts';

/** The health check that was made for a document, or what prevented it. `at` is in ms since the epoch. */
export type PresentHealth = { readonly at: number } & (
  | { readonly report: HealthReport; readonly nodes: { readonly ready: number; readonly all: number } | undefined }
  | { readonly obstacles: readonly Problem[] }
);

export const isSeenHealthy = (health: PresentHealth): boolean => 'report' in health && health.report.verdict === 'healthy';

/** The most reasons in a statement, hosts in a row, and rows in a table. */
const most = { obstacles: 4, hosts: 10, rows: 200 };

/** Without the backticks around commands and names. */
const plain = (text: string): string => text.replaceAll('`', '');

function obstacleText(obstacles: readonly Problem[], language: Language): string {
  const titles = new Set(obstacles.map((one) => plain(explainInWindow(one, language).what)));
  return recordWords[language].health.sentences([...titles].slice(0, most.obstacles));
}

/** The result with its time, in one sentence. */
export function healthResult(health: PresentHealth, made: Made, language: Language): string {
  const w = recordWords[language].health;
  const at = minute(health.at, made);
  return 'report' in health ? w.checked(at, healthWords[language].verdicts[health.report.verdict]) : w.unchecked(at);
}

/** The lines below the result. */
export function healthDetails(health: PresentHealth, language: Language): string[] {
  const w = recordWords[language].health;
  if ('obstacles' in health) return [obstacleText(health.obstacles, language), w.earlierTests];
  const { report, nodes } = health;
  const { answers, ...questions } = healthWords[language];
  const { length: faults } = faultsIn(report);
  return [
    w.answered(questions.works, answers[report.works]),
    w.answered(questions.redundancy, answers[allOf(report.masters.map(({ survives }) => survives))]),
    w.answered(questions.reboot, answers[allOf(report.reboots.map(({ comesBack }) => comesBack))]),
    ...(nodes ? [w.nodes(nodes.ready, nodes.all)] : []),
    ...(faults > 0 ? [w.faults(faults), w.earlierTests] : []),
  ];
}

export type FindingRow = Readonly<Record<keyof (typeof recordWords)['en']['findingColumns'], string>>;

/** The findings but advice, one row for all hosts with the same. A check that was not made is an open point too. */
export function findingRows(health: PresentHealth, language: Language, reader: Reader): FindingRow[] {
  const { health: w, more } = recordWords[language];
  const { severities } = healthWords[language];
  if ('obstacles' in health) {
    const cause = obstacleText(health.obstacles, language);
    return [{ severity: severities.unknown, host: '', cause, consequence: w.unknownState, cure: w.checkAgain }];
  }
  const groups = new Map<string, { readonly first: HealthReport['findings'][number]; readonly hosts: string[] }>();
  for (const finding of faultsIn(health.report)) {
    const { code, params, host } = finding.problem;
    const key = JSON.stringify([finding.severity, code, params]);
    const group = groups.get(key) ?? { first: finding, hosts: [] };
    groups.set(key, group);
    if (host !== undefined) group.hosts.push(host);
  }
  const rows = [...groups.values()].slice(0, most.rows).map(({ first: { severity, problem }, hosts }): FindingRow => {
    const { cause, consequence } = findingText(problem, language);
    const { remedies } = (reader === 'window' ? explainInWindow : explain)(problem, language);
    return {
      severity: severities[severity],
      host: [...hosts.slice(0, most.hosts), ...(hosts.length > most.hosts ? [more(hosts.length - most.hosts)] : [])].join(', '),
      cause: plain(cause),
      consequence: plain(consequence),
      cure: plain(w.sentences(remedies)),
    };
  });
  const left = groups.size - rows.length;
  return left > 0 ? [...rows, { severity: '', host: '', cause: more(left), consequence: '', cure: '' }] : rows;
}
