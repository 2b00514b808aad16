import type { CertificateSummary, Project } from '../contract/hand-over.ts';
import { causesOf } from '../problems/cause-of.ts';
import { explainInWindow, type Problem } from '../problems/problem.ts';
import { practiceWords } from '../bundle/practice/words.ts';
import type { Language, Words } from '../model/language.ts';
import { phaseWords } from '../plan/phases.ts';
import { wordsOf, skipCost } from '../operations/step-kinds.ts';
import { elapsed, skippedSteps } from '../operations/run/selectors.ts';
import { benchmark, differing, reasons, type Scan, wantedWords } from '../cluster/scan/scan.ts';
import type { RunState, StepState } from '../operations/run/state.ts';
import type { Reader } from '../model/sentence.ts';
import { reportWords } from './words.ts';
import { podNetwork, clusterHealthy } from '../plan/steps/health-checks.ts';
import type { SavedConnectivityCheck } from '../preflight/connectivity/check.ts';
import { connectivitySection } from './connectivity.ts';
import { markdownCell, markdownTable as table } from '../model/text/markdown.ts';
import { findingRows, healthDetails, healthResult, type PresentHealth } from './health.ts';
import { day, type Made, minute, zoneOf } from './local-time.ts';
import { recordWords } from './record-words.ts';
import {
  type Accepted,
  type Checked,
  checkRows,
  checksLead,
  hostRows,
  pointRows,
  renewalRows,
  type ReportedNode,
  resultOf,
  type Tested,
  testRows,
} from './records.ts';
import { availabilityLines } from '../operations/run/availability.ts';
import { type RunName, runTitles } from '../operations/requests.ts';
import { latestRunReports } from './run-reports.ts';

/** The record that keys and passwords on this machine were erased after the hand-over. */
export interface Erasure {
  /** ISO 8601. */
  readonly at: string;
  readonly by: string;
  /** The names of what was erased. */
  readonly erased: readonly string[];
}

/** The content of the report. */
export interface Report {
  readonly made: Made;
  readonly health: PresentHealth;
  readonly cluster: { readonly name: string; readonly kubernetes: string; readonly etcd: string; readonly endpoint: string };
  /** Whether the nodes are practice nodes, so that the cluster is simulated. */
  readonly practice?: boolean;
  readonly networks: { readonly pods: string; readonly services: string; readonly dnsDomain: string; readonly plugin: Words };
  readonly project?: Project;
  /** With their addresses inside the cluster. */
  readonly nodes: readonly ReportedNode[];
  /** The endpoint's own hosts, which the documents list after the nodes. */
  readonly endpointHosts?: readonly ReportedNode[];
  /** Programs and images by name, with their versions. */
  readonly versions: readonly { readonly name: string; readonly version: string }[];
  readonly certificates: readonly CertificateSummary[];
  /** Oldest first. */
  readonly runs: readonly RunState[];
  /** What each run was, by its id. */
  readonly operations?: ReadonlyMap<string, RunName>;
  /** The ids of runs with damaged journals. */
  readonly unreadable?: readonly string[];
  /** What the nodes reached of each other before they were added. */
  readonly xrays?: readonly SavedConnectivityCheck[];
  readonly accepted: readonly Accepted[];
  readonly checked?: Checked | undefined;
  readonly tested?: readonly Tested[];
  /** Who is to renew the certificates. */
  readonly owner?: string;
  readonly erasure?: Erasure | undefined;
  /** The latest comparison with the benchmark. */
  readonly scan?: Scan | undefined;
}

/** The report on a cluster as Markdown, for whoever takes over the cluster. The same content always gives the same text. */
export function reportText(report: Report, language: Language, reader: Reader = 'cli'): string {
  const w = reportWords[language];
  const r = recordWords[language];
  const { made, health, owner = '' } = report;
  const { cluster, practice, networks, versions, certificates, runs, unreadable = [], accepted, erasure, scan } = report;
  const findings = findingRows(health, language, reader);
  const openPoints = [
    ...(findings.length === 0 ? [] : [tableOf(r.findingColumns, findings)]),
    ...(accepted.length === 0 ? [] : [tableOf(r.pointColumns, pointRows(accepted, language))]),
  ];
  const sections = [
    `# ${w.title(markdownCell(cluster.name))}`,
    ...(practice === true ? [`**${practiceWords[language].note}**`] : []),
    r.made(day(made.at, made), zoneOf(made)),
    `**${healthResult(health, made, language)}**`,
    ...statementLines(report, language).map(markdownCell),
    section(
      w.cluster,
      table(
        [w.item, w.value],
        [
          ...(['customer', 'project'] as const).flatMap((key) => (report.project?.[key] ? [[r[key], report.project[key]]] : [])),
          [w.kubernetes, cluster.kubernetes],
          [w.endpoint, cluster.endpoint],
          ['etcd', w.topology(cluster.etcd)],
          [r.cni, networks.plugin[language]],
          [w.pods, networks.pods],
          [w.services, networks.services],
          [w.domain, networks.dnsDomain],
        ],
      ),
    ),
    section(w.nodes, tableOf(r.nodeColumns, hostRows(report))),
    section(r.openPoints, ...(openPoints.length === 0 ? [w.noneAccepted] : openPoints)),
    section(r.renewals, tableOf(r.renewalColumns, renewalRows(certificates, owner, made, language))),
    ...recordSections(report, language),
    ...latestRunReports(runs).map(({ report: { words, content }, run }) =>
      section(words[language].title, ...content(run, made, language).paragraphs),
    ),
    section(
      w.versions,
      table(
        [w.part, w.version],
        versions.map((part) => [part.name, part.version]),
      ),
    ),
    section(w.certificates, w.authoritiesNote[reader], certificateTable(report, language)),
    ...connectivitySection(report.xrays ?? [], report.made, language),
    ...skippedSection(report, language, reader),
    section(
      w.runs,
      ...runs.flatMap((run) => runSection(run, report, language)),
      ...unreadable.flatMap((run) => [`### ${run}`, w.unreadable]),
    ),
    ...(scan === undefined
      ? []
      : [
          section(
            w.scan,
            w.scanned(
              minute(scan.at, made),
              benchmark,
              scan.items.filter(({ state }) => state === 'recommended').length,
              scan.items.length,
            ),
            table(
              [w.item, w.setting, w.value, w.recommended, w.node, w.reason],
              differing(scan.items).map(({ id, subject, found, wanted, hosts }) => [
                ...[id, subject, found, wantedWords(wanted, language), hosts.join(', ')],
                reasons[id]?.[language] ?? '',
              ]),
            ),
          ),
        ]),
    ...(erasure === undefined
      ? []
      : [
          section(
            w.erasure,
            w.erased(minute(erasure.at, made), markdownCell(erasure.by)),
            erasure.erased.map((name) => `- ${markdownCell(name)}`).join('\n'),
          ),
        ]),
  ];
  return `${sections.join('\n\n')}\n`;
}

/** What the first page says below the result of the health check. */
export function statementLines(report: Report, language: Language): string[] {
  const latest = report.runs.at(-1);
  const lines = healthDetails(report.health, language);
  if (latest === undefined || latest.status === 'success') return lines;
  const outcome = reportWords[language].outcome[latest.status];
  return [...lines, recordWords[language].health.latestRun(operationIn(report, latest, language), outcome)];
}

/** Whether the health check is a run's only test, as in a repair and in an apply that was one. */
export function isRepair({ steps }: RunState): boolean {
  const tests = [...steps].filter(({ phase }) => phase === 'verify');
  return tests.length > 0 && tests.every(({ title }) => title === clusterHealthy.title);
}

/** The latest successful run with all tests, which a backup, a renewal or a repair does not make; or else the latest. */
export const finishingRun = (runs: readonly RunState[]): RunState | undefined => {
  const whole = runs.filter(({ steps }) => [...steps].some(({ title }) => title === podNetwork.title));
  const candidates = [whole, runs.filter((run) => !isRepair(run)), runs];
  return candidates.flatMap((some) => some.findLast(({ status }) => status === 'success') ?? [])[0] ?? runs.at(-1);
};

/** Each test and each check: purpose, steps, expected, found, conclusion, and the digest of its evidence. */
function recordSections({ checked, tested = [], health, made }: Report, language: Language): string[] {
  const w = reportWords[language];
  const r = recordWords[language];
  const c = r.recordColumns;
  const tests = testRows(tested, health, made, language).map((test) =>
    table(
      [c.purpose, markdownCell(test.purpose)],
      [
        [w.when, `${test.when} · ${test.host}`],
        [c.steps, test.steps],
        [c.expected, test.expected],
        [c.found, test.found],
        [c.result, test.result],
        [r.evidence, test.evidence],
      ],
    ),
  );
  return [
    ...(tests.length === 0 ? [] : [section(r.tests, ...tests)]),
    ...(checked === undefined
      ? []
      : [section(r.checks, checksLead(checked, language), tableOf(c, checkRows(checked, language)))]),
  ];
}

function skippedSection({ runs, made }: Report, language: Language, reader: Reader): string[] {
  const w = reportWords[language];
  const finishing = finishingRun(runs);
  const steps = finishing === undefined ? [] : skippedSteps(finishing);
  if (steps.length === 0) return [];
  const rows = steps.map((step) => [
    wordsOf(step.title, language),
    step.host,
    step.skip?.by ?? '',
    step.skip === undefined ? '' : minute(step.skip.at, made),
    skipCost(step.title, language) ?? '',
  ]);
  return [section(w.skipped, w.skippedNote[reader], table([w.step, w.node, w.skippedBy, w.when, w.cost], rows))];
}

const section = (title: string, ...paragraphs: readonly string[]): string => [`## ${title}`, ...paragraphs].join('\n\n');

/** A table of the fields that `columns` names. */
const tableOf = (columns: Readonly<Record<string, string>>, rows: readonly Readonly<Record<string, string>>[]): string =>
  table(
    Object.values(columns),
    rows.map((row) => Object.keys(columns).map((field) => row[field] ?? '')),
  );

function certificateTable({ certificates, made }: Report, language: Language): string {
  const w = reportWords[language];
  const sorted = [...certificates].sort((a, b) => (`${a.notAfter} ${a.name}` < `${b.notAfter} ${b.name}` ? -1 : 1));
  return table(
    [w.certificate, w.node, w.subject, w.issuer, w.from, w.until],
    sorted.map(({ name, host, subject, issuer, notBefore, notAfter }) => [
      name,
      host ?? '',
      subject,
      issuer,
      day(notBefore, made),
      day(notAfter, made),
    ]),
  );
}

/** The name of a run's operation; empty for a run of the first release. */
export function operationIn({ operations }: Report, { run }: RunState, language: Language): string {
  const name = operations?.get(run);
  return name === undefined ? '' : runTitles(name, language).name;
}

function runSection(run: RunState, report: Report, language: Language): string[] {
  const { made } = report;
  const w = reportWords[language];
  const steps = [...run.steps];
  const begun = run.startedAt === undefined ? '' : minute(run.startedAt, made);
  const worked = steps.filter((step) => step.status !== 'satisfied' && step.startedAt !== undefined);
  const did = worked.filter(({ status }) => status !== 'skipped').length;
  // a test changes nothing; readers want to know that it passed
  const told = steps.filter((step) => worked.includes(step) || (step.phase === 'verify' && step.status === 'satisfied'));
  return [
    `### ${run.run} ${markdownCell(operationIn(report, run, language))}`.trimEnd(),
    w.run(begun, seconds(elapsed(run, run.at)), w.outcome[run.status], did, steps.length),
    ...run.leftOut.map((one) => w.leftOut(markdownCell(problemLine(one, language)))),
    ...availabilityLines(run.availability ?? [], language).map(markdownCell),
    ...(told.length === 0 ? [] : [stepTable(told, run.at, language)]),
    ...(run.problems.length === 0 ? [] : [run.problems.map((one) => `- ${markdownCell(problemLine(one, language))}`).join('\n')]),
  ];
}

/** What failed, on which host, and the known cause. */
function problemLine(problem: Problem, language: Language): string {
  const [first] = causesOf(problem);
  const why = first === undefined ? [] : [first.cause.words[language](...first.named).what];
  const host = problem.host === undefined ? [] : [problem.host];
  return [...host, explainInWindow(problem, language).what, ...why].join(language === 'zh' ? '：' : ': ');
}

const stepTable = (steps: readonly StepState[], at: number, language: Language): string => {
  const w = reportWords[language];
  return table(
    [w.phase, w.step, w.node, w.result, w.duration],
    steps.map((step) => [
      phaseWords[step.phase][language],
      wordsOf(step.title, language),
      step.host,
      resultOf(step, language),
      seconds(elapsed(step, at)),
    ]),
  );
};

const seconds = (milliseconds: number): string => `${(milliseconds / 1000).toFixed(1)} s`;
