import type { Language } from '../../model/language.ts';
import { markdownCell, markdownTable } from '../../model/text/markdown.ts';
import { hasPassed, inSeconds } from '../../operations/drill/verdict.ts';
import { longestOutage } from '../../operations/run/availability.ts';
import type { FaultResult, ProbeResult } from '../../operations/run/fault-result.ts';
import type { RunState } from '../../operations/run/state.ts';
import { faultWords } from '../../plan/resources/fault.ts';
import { explainInWindow } from '../../problems/problem.ts';
import { type Made, minute, zoneOf } from '../local-time.ts';
import { drillWords } from './words.ts';

/** What a drill's report needs of its run. */
export type DrillRun = Pick<RunState, 'run' | 'cluster' | 'status' | 'startedAt' | 'finishedAt' | 'problems' | 'faults'>;

/** The latest drill that measured anything. */
export const latestDrill = (runs: readonly RunState[]): RunState | undefined =>
  runs.findLast(({ faults }) => faults !== undefined);

export function drillSummary({ status, startedAt = 0, faults = [] }: DrillRun, made: Made, language: Language): string {
  const words = drillWords[language];
  const outcome = words.outcome[status === 'success' || status === 'failed' ? status : 'other'];
  return words.summary(`${minute(startedAt, made)} ${zoneOf(made)}`, outcome, faults.filter(hasPassed).length, faults.length);
}

/** A fault's row under `drillWords.columns`. */
export function faultRow(
  result: FaultResult,
  language: Language,
): Record<keyof (typeof drillWords)[Language]['columns'], string> {
  const words = drillWords[language];
  const worst = (isApi: boolean): string => {
    const probes = result.probes.filter(({ probe }) => probe.startsWith('api-') === isApi);
    const [first] = probes;
    return first
      ? words.withBudget(words.seconds(inSeconds(Math.max(...probes.map((one) => longestOutage(one))))), first.budgetMs / 1000)
      : '–';
  };
  const { recoveredAt, injectedAt } = result;
  return {
    fault: faultWords[result.fault][language],
    host: result.host,
    api: worst(true),
    workload: worst(false),
    recovery: recoveredAt === undefined ? '–' : words.seconds(inSeconds(recoveredAt - injectedAt)),
    result: words.outcome[hasPassed(result) ? 'success' : 'failed'],
  };
}

/** Each problem of the run in a line, with what to do. */
export const findingLines = ({ problems }: DrillRun, language: Language): string[] =>
  problems.map((problem) => {
    const { what, found, remedies } = explainInWindow(problem, language);
    const host = problem.host === undefined ? '' : `${problem.host}: `;
    return host + [what, found, ...remedies].join(language === 'zh' ? '。' : '. ');
  });

/** The paragraphs of a drill's report as Markdown, without a heading. */
export function drillParagraphs(run: DrillRun, made: Made, language: Language): string[] {
  const words = drillWords[language];
  const findings = findingLines(run, language).map((line) => `- ${markdownCell(line)}`);
  return [
    `**${drillSummary(run, made, language)}**`,
    words.method,
    markdownTable(
      Object.values(words.columns),
      (run.faults ?? []).map((result) => Object.values(faultRow(result, language))),
    ),
    ...(findings.length === 0 ? [] : [`### ${words.findings}`, findings.join('\n')]),
  ];
}

/** The report for programs. Times are in ms since the epoch. */
export function drillJson({ run, cluster, status, startedAt, finishedAt, problems, faults = [] }: DrillRun): string {
  const withOutage = (probe: ProbeResult) => ({ ...probe, longestOutageMs: longestOutage(probe) });
  const results = faults.map((result) => ({ ...result, passed: hasPassed(result), probes: result.probes.map(withOutage) }));
  const report = {
    format: 'barque-drill/1',
    cluster,
    run,
    startedAt,
    finishedAt,
    passed: status === 'success',
    faults: results,
    problems,
  };
  return `${JSON.stringify(report, undefined, 2)}\n`;
}
