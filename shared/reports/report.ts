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

/** The record that keys and passwords on this machine were erased after the handover. */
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
  /** The nodes, with their addresses inside the cluster. */
  readonly nodes: readonly ReportedNode[];
  /** The endpoint's own hosts, which the documents list after the nodes. */
  readonly endpointHosts?: readonly ReportedNode[];
  /** Programs and images by name, with their versions. */
  readonly versions: readonly { readonly name: string; readonly version: string }[];
  readonly certificates: readonly CertificateSummary[];
  /** Oldest first. */
  readonly runs: readonly RunState[];
  /** The operation of each run, by run id. */
  readonly operations?: ReadonlyMap<string, RunName>;
  /** The ids of runs with damaged journals. */
  readonly unreadable?: readonly string[];
  /** The results of the connectivity checks that ran before nodes were added. */
  readonly xrays?: readonly SavedConnectivityCheck[];
  readonly accepted: readonly Accepted[];
  readonly checked?: Checked | undefined;
  readonly tested?: readonly Tested[];
  /** The person responsible for renewing the certificates. */
  readonly owner?: string;
  readonly erasure?: Erasure | undefined;
  /** The latest comparison with the benchmark. */
  readonly scan?: Scan | undefined;
}

/** Renders the cluster's handover report as Markdown. The output is deterministic. */
export function reportText(report: Report, language: Language, reader: Reader = 'cli'): string {
  const msg = reportWords[language];
  const recordMsg = recordWords[language];
  const { made: generatedAt, health, owner = '' } = report;
  const { cluster, practice, networks, versions, certificates, runs, unreadable = [], accepted, erasure, scan } = report;
  const findings = findingRows(health, language, reader);
  const openPoints = [
    ...(findings.length === 0 ? [] : [tableFromRows(recordMsg.findingColumns, findings)]),
    ...(accepted.length === 0 ? [] : [tableFromRows(recordMsg.pointColumns, pointRows(accepted, language))]),
  ];
  const sections = [
    `# ${msg.title(markdownCell(cluster.name))}`,
    ...(practice === true ? [`**${practiceWords[language].note}**`] : []),
    recordMsg.made(day(generatedAt.at, generatedAt), zoneOf(generatedAt)),
    `**${healthResult(health, generatedAt, language)}**`,
    ...statementLines(report, language).map(markdownCell),
    section(
      msg.cluster,
      table(
        [msg.item, msg.value],
        [
          ...(['customer', 'project'] as const).flatMap((key) =>
            report.project?.[key] ? [[recordMsg[key], report.project[key]]] : [],
          ),
          [msg.kubernetes, cluster.kubernetes],
          [msg.endpoint, cluster.endpoint],
          ['etcd', msg.topology(cluster.etcd)],
          [recordMsg.cni, networks.plugin[language]],
          [msg.pods, networks.pods],
          [msg.services, networks.services],
          [msg.domain, networks.dnsDomain],
        ],
      ),
    ),
    section(msg.nodes, tableFromRows(recordMsg.nodeColumns, hostRows(report))),
    section(recordMsg.openPoints, ...(openPoints.length === 0 ? [msg.noneAccepted] : openPoints)),
    section(recordMsg.renewals, tableFromRows(recordMsg.renewalColumns, renewalRows(certificates, owner, generatedAt, language))),
    ...recordSections(report, language),
    ...latestRunReports(runs).map(({ report: { words, content }, run }) =>
      section(words[language].title, ...content(run, generatedAt, language).paragraphs),
    ),
    section(
      msg.versions,
      table(
        [msg.part, msg.version],
        versions.map((part) => [part.name, part.version]),
      ),
    ),
    section(msg.certificates, msg.authoritiesNote[reader], certificateTable(report, language)),
    ...connectivitySection(report.xrays ?? [], report.made, language),
    ...skippedSection(report, language, reader),
    section(
      msg.runs,
      ...runs.flatMap((run) => runSection(run, report, language)),
      ...unreadable.flatMap((run) => [`### ${run}`, msg.unreadable]),
    ),
    ...(scan === undefined
      ? []
      : [
          section(
            msg.scan,
            msg.scanned(
              minute(scan.at, generatedAt),
              benchmark,
              scan.items.filter(({ state }) => state === 'recommended').length,
              scan.items.length,
            ),
            table(
              [msg.item, msg.setting, msg.value, msg.recommended, msg.node, msg.reason],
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
            msg.erasure,
            msg.erased(minute(erasure.at, generatedAt), markdownCell(erasure.by)),
            erasure.erased.map((name) => `- ${markdownCell(name)}`).join('\n'),
          ),
        ]),
  ];
  return `${sections.join('\n\n')}\n`;
}

/** The lines below the health check's result on the first page. */
export function statementLines(report: Report, language: Language): string[] {
  const latest = report.runs.at(-1);
  const lines = healthDetails(report.health, language);
  if (latest === undefined || latest.status === 'success') return lines;
  const outcome = reportWords[language].outcome[latest.status];
  return [...lines, recordWords[language].health.latestRun(operationIn(report, latest, language), outcome)];
}

/** Whether the cluster health check is a run's only test, as in a repair or an apply that only repaired. */
export function isRepair({ steps }: RunState): boolean {
  const tests = [...steps].filter(({ phase }) => phase === 'verify');
  return tests.length > 0 && tests.every(({ title }) => title === clusterHealthy.title);
}

/** The latest successful run with all tests (backups, renewals and repairs do not run them); failing that, the latest run. */
export const finishingRun = (runs: readonly RunState[]): RunState | undefined => {
  const fullRuns = runs.filter(({ steps }) => [...steps].some(({ title }) => title === podNetwork.title));
  const candidates = [fullRuns, runs.filter((run) => !isRepair(run)), runs];
  return candidates.flatMap((group) => group.findLast(({ status }) => status === 'success') ?? [])[0] ?? runs.at(-1);
};

/** Each test and each check: purpose, steps, expected, found, conclusion, and the digest of its evidence. */
function recordSections({ checked, tested = [], health, made: generatedAt }: Report, language: Language): string[] {
  const msg = reportWords[language];
  const recordMsg = recordWords[language];
  const columns = recordMsg.recordColumns;
  const tests = testRows(tested, health, generatedAt, language).map((test) =>
    table(
      [columns.purpose, markdownCell(test.purpose)],
      [
        [msg.when, `${test.when} · ${test.host}`],
        [columns.steps, test.steps],
        [columns.expected, test.expected],
        [columns.found, test.found],
        [columns.result, test.result],
        [recordMsg.evidence, test.evidence],
      ],
    ),
  );
  return [
    ...(tests.length === 0 ? [] : [section(recordMsg.tests, ...tests)]),
    ...(checked === undefined
      ? []
      : [section(recordMsg.checks, checksLead(checked, language), tableFromRows(columns, checkRows(checked, language)))]),
  ];
}

function skippedSection({ runs, made: generatedAt }: Report, language: Language, reader: Reader): string[] {
  const msg = reportWords[language];
  const lastFullRun = finishingRun(runs);
  const steps = lastFullRun === undefined ? [] : skippedSteps(lastFullRun);
  if (steps.length === 0) return [];
  const rows = steps.map((step) => [
    wordsOf(step.title, language),
    step.host,
    step.skip?.by ?? '',
    step.skip === undefined ? '' : minute(step.skip.at, generatedAt),
    skipCost(step.title, language) ?? '',
  ]);
  return [section(msg.skipped, msg.skippedNote[reader], table([msg.step, msg.node, msg.skippedBy, msg.when, msg.cost], rows))];
}

const section = (title: string, ...paragraphs: readonly string[]): string => [`## ${title}`, ...paragraphs].join('\n\n');

/** A table of the fields that `columns` names. */
const tableFromRows = (columns: Readonly<Record<string, string>>, rows: readonly Readonly<Record<string, string>>[]): string =>
  table(
    Object.values(columns),
    rows.map((row) => Object.keys(columns).map((field) => row[field] ?? '')),
  );

function certificateTable({ certificates, made: generatedAt }: Report, language: Language): string {
  const msg = reportWords[language];
  const sorted = [...certificates].sort((a, b) => (`${a.notAfter} ${a.name}` < `${b.notAfter} ${b.name}` ? -1 : 1));
  return table(
    [msg.certificate, msg.node, msg.subject, msg.issuer, msg.from, msg.until],
    sorted.map(({ name, host, subject, issuer, notBefore, notAfter }) => [
      name,
      host ?? '',
      subject,
      issuer,
      day(notBefore, generatedAt),
      day(notAfter, generatedAt),
    ]),
  );
}

/** The name of a run's operation; empty for a run of the first release. */
export function operationIn({ operations }: Report, { run }: RunState, language: Language): string {
  const name = operations?.get(run);
  return name === undefined ? '' : runTitles(name, language).name;
}

function runSection(run: RunState, report: Report, language: Language): string[] {
  const { made: generatedAt } = report;
  const msg = reportWords[language];
  const steps = [...run.steps];
  const startTime = run.startedAt === undefined ? '' : minute(run.startedAt, generatedAt);
  const executed = steps.filter((step) => step.status !== 'satisfied' && step.startedAt !== undefined);
  const executedCount = executed.filter(({ status }) => status !== 'skipped').length;
  // tests change nothing, but readers want to see that they passed
  const listed = steps.filter((step) => executed.includes(step) || (step.phase === 'verify' && step.status === 'satisfied'));
  return [
    `### ${run.run} ${markdownCell(operationIn(report, run, language))}`.trimEnd(),
    msg.run(startTime, formatSeconds(elapsed(run, run.at)), msg.outcome[run.status], executedCount, steps.length),
    ...run.leftOut.map((one) => msg.leftOut(markdownCell(formatProblemLine(one, language)))),
    ...availabilityLines(run.availability ?? [], language).map(markdownCell),
    ...(listed.length === 0 ? [] : [stepTable(listed, run.at, language)]),
    ...(run.problems.length === 0
      ? []
      : [run.problems.map((one) => `- ${markdownCell(formatProblemLine(one, language))}`).join('\n')]),
  ];
}

/** What failed, on which host, and the known cause. */
function formatProblemLine(problem: Problem, language: Language): string {
  const [first] = causesOf(problem);
  const cause = first === undefined ? [] : [first.cause.words[language](...first.named).what];
  const host = problem.host === undefined ? [] : [problem.host];
  return [...host, explainInWindow(problem, language).what, ...cause].join(language === 'zh' ? '：' : ': ');
}

const stepTable = (steps: readonly StepState[], at: number, language: Language): string => {
  const msg = reportWords[language];
  return table(
    [msg.phase, msg.step, msg.node, msg.result, msg.duration],
    steps.map((step) => [
      phaseWords[step.phase][language],
      wordsOf(step.title, language),
      step.host,
      resultOf(step, language),
      formatSeconds(elapsed(step, at)),
    ]),
  );
};

const formatSeconds = (milliseconds: number): string => `${(milliseconds / 1000).toFixed(1)} s`;
