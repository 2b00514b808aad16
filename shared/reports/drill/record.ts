import type { Language } from '../../model/language.ts';
import { markdownCell, markdownTable } from '../../model/text/markdown.ts';
import { hasPassed, inSeconds } from '../../operations/drill/verdict.ts';
import { longestOutage } from '../../operations/run/availability.ts';
import type { FaultResult, ProbeResult } from '../../operations/run/fault-result.ts';
import type { RunState } from '../../operations/run/state.ts';
import { faultLabels } from '../../plan/resources/fault.ts';
import { explainForUi } from '../../problems/problem.ts';
import { type DocumentTime, formatLocalTime, formatTimeZone } from '../local-time.ts';
import { drillMessages } from './messages.ts';
import { isSimulated, simulatedNote } from '../../operations/drill/example.ts';

/** The fields of a run that a drill's report needs. */
export type DrillRun = Pick<RunState, 'run' | 'cluster' | 'status' | 'startedAt' | 'finishedAt' | 'problems' | 'faults'>;

export function drillSummary(
  { status, startedAt = 0, faults = [] }: DrillRun,
  generatedAt: DocumentTime,
  language: Language,
): string {
  const msg = drillMessages[language];
  const outcome = msg.outcome[status === 'success' || status === 'failed' ? status : 'other'];
  const summary = msg.summary(
    `${formatLocalTime(startedAt, generatedAt)} ${formatTimeZone(generatedAt)}`,
    outcome,
    faults.filter(hasPassed).length,
    faults.length,
  );
  return faults.some(isSimulated) ? `${simulatedNote[language]} ${summary}` : summary;
}

/** A fault's row in the results table. */
export function faultRow(
  result: FaultResult,
  language: Language,
): Record<keyof (typeof drillMessages)[Language]['columns'], string> {
  const msg = drillMessages[language];
  const formatWorstOutage = (isApi: boolean): string => {
    const probes = result.probes.filter(({ probe }) => probe.startsWith('api-') === isApi);
    const [first] = probes;
    return first
      ? msg.withBudget(msg.seconds(inSeconds(Math.max(...probes.map((one) => longestOutage(one))))), first.budgetMs / 1000)
      : '–';
  };
  const { recoveredAt, injectedAt } = result;
  return {
    fault: faultLabels[result.fault][language],
    host: result.host,
    api: formatWorstOutage(true),
    workload: formatWorstOutage(false),
    recovery: recoveredAt === undefined ? '–' : msg.seconds(inSeconds(recoveredAt - injectedAt)),
    result: msg.outcome[hasPassed(result) ? 'success' : 'failed'],
  };
}

/** One line for each problem of the run, with its remedies. */
export const findingLines = ({ problems }: DrillRun, language: Language): string[] =>
  problems.map((problem) => {
    const { what, found, remedies } = explainForUi(problem, language);
    const host = problem.host === undefined ? '' : `${problem.host}: `;
    return host + [what, found, ...remedies].join(language === 'zh' ? '。' : '. ');
  });

/** The paragraphs of a drill's report as Markdown, without a heading. */
export function drillParagraphs(run: DrillRun, generatedAt: DocumentTime, language: Language): string[] {
  const msg = drillMessages[language];
  const findings = findingLines(run, language).map((line) => `- ${markdownCell(line)}`);
  return [
    `**${drillSummary(run, generatedAt, language)}**`,
    msg.method,
    markdownTable(
      Object.values(msg.columns),
      (run.faults ?? []).map((result) => Object.values(faultRow(result, language))),
    ),
    ...(findings.length === 0 ? [] : [`### ${msg.findings}`, findings.join('\n')]),
  ];
}

/** The machine-readable report. Times are in ms since the epoch. */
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
    ...(faults.some(isSimulated) && { simulated: true }),
    faults: results,
    problems,
  };
  return `${JSON.stringify(report, undefined, 2)}\n`;
}
