import type { CertificateSummary, Project } from '../contract/handover.ts';
import { findProblemCauses } from '../problems/find-causes.ts';
import { explainForUi, isNotice, type Problem } from '../problems/problem.ts';
import { practiceLabels } from '../bundle/practice/labels.ts';
import type { Language, LocalizedText } from '../model/language.ts';
import { phaseLabels } from '../plan/phases.ts';
import { stepLabel, skipConsequence } from '../operations/step-kinds.ts';
import { elapsed, skippedSteps } from '../operations/run/selectors.ts';
import { benchmark, groupDeviations, deviationReasons, type Scan, formatExpectedValue } from '../cluster/scan/scan.ts';
import type { RunState, StepState } from '../operations/run/state.ts';
import type { FrontEnd } from '../model/front-end-message.ts';
import { reportMessages } from './messages.ts';
import { podNetwork, clusterHealthy } from '../plan/steps/health-checks.ts';
import type { SavedConnectivityCheck } from '../preflight/connectivity/check.ts';
import { applicationMessages, applicationRows } from './applications.ts';
import { connectivitySection } from './connectivity.ts';
import { markdownCell, markdownTable as table } from '../model/text/markdown.ts';
import { findingRows, healthDetails, formatHealthResult, type CurrentHealth } from './health.ts';
import { formatLocalDate, type DocumentTime, formatLocalTime, formatTimeZone } from './local-time.ts';
import { recordMessages } from './record-messages.ts';
import {
  type AcceptedFinding,
  type PreflightRecord,
  checkRows,
  formatChecksIntro,
  hostRows,
  acceptedFindingRows,
  renewalRows,
  type ReportedNode,
  formatStepResult,
  type TestRecord,
  testRows,
} from './records.ts';
import { availabilityLines } from '../operations/run/availability.ts';
import { type RunName, runTitles } from '../operations/requests.ts';
import { latestRunReports } from './run-reports.ts';
import { releases } from '../catalog/releases.ts';
import { minorOf } from '../catalog/upgrade-path.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';

/** The record that keys and passwords on this machine were erased after the handover. */
export interface Erasure {
  /** ISO 8601. */
  readonly at: string;
  readonly by: string;
  /** The names of what was erased. */
  readonly erased: readonly string[];
}

export type RunOutline = Pick<RunState, 'run' | 'status' | 'startedAt' | 'finishedAt'>;

/** The content of a cluster's handover report. */
export interface Report {
  readonly generatedAt: DocumentTime;
  readonly health: CurrentHealth;
  readonly cluster: { readonly name: string; readonly kubernetes: string; readonly etcd: string; readonly endpoint: string };
  /** Whether the cluster is simulated (practice mode). */
  readonly practice?: boolean;
  readonly networks: {
    /** The pod and Service CIDRs; with dual stack, each lists IPv4 and then IPv6. */
    readonly pods: string;
    readonly services: string;
    readonly dnsDomain: string;
    readonly plugin: LocalizedText;
  };
  /** The schedule of etcd's backups; absent if there is none. */
  readonly backup?: ClusterSpec['backup'];
  readonly project?: Project;
  /** The nodes, with their addresses inside the cluster. */
  readonly nodes: readonly ReportedNode[];
  /** The dedicated load balancers of the API endpoint, which the documents list after the nodes. */
  readonly endpointHosts?: readonly ReportedNode[];
  /** Programs and images by name, with their versions. */
  readonly versions: readonly { readonly name: string; readonly version: string }[];
  readonly certificates: readonly CertificateSummary[];
  /** Every run that has started, oldest first. */
  readonly history: readonly RunOutline[];
  /** The latest of those, and the older ones that are quoted; oldest first. */
  readonly runs: readonly RunState[];
  /** The operation of each run, by run id. */
  readonly operations?: ReadonlyMap<string, RunName>;
  /** The ids of runs with damaged journals. */
  readonly unreadable?: readonly string[];
  /** The results of the connectivity checks that ran before nodes were added. */
  readonly connectivityChecks?: readonly SavedConnectivityCheck[];
  readonly accepted: readonly AcceptedFinding[];
  readonly preflight?: PreflightRecord | undefined;
  readonly testRecords?: readonly TestRecord[];
  /** The person responsible for renewing the certificates. */
  readonly owner?: string;
  readonly erasure?: Erasure | undefined;
  /** The latest comparison with the CIS benchmark. */
  readonly scan?: Scan | undefined;
}

/** What the cluster's owner has to plan for: when its Kubernetes version stops getting fixes, and how it is backed up. */
export function maintenanceFacts(
  { cluster, backup }: Report,
  language: Language,
): Record<'endOfSupport' | 'backupSchedule', string> {
  const { unknownDate, schedule, noSchedule } = recordMessages[language];
  return {
    endOfSupport: releases.find(({ minor }) => minor === minorOf(cluster.kubernetes))?.endOfLife ?? unknownDate,
    backupSchedule: backup ? schedule(Number.parseInt(backup.interval, 10), backup.retention) : noSchedule,
  };
}

/** Renders the cluster's handover report as Markdown. The output is deterministic. */
export function reportText(report: Report, language: Language, frontEnd: FrontEnd = 'cli'): string {
  const msg = reportMessages[language];
  const recordMsg = recordMessages[language];
  const { generatedAt, health, owner = '' } = report;
  const { cluster, practice, networks, versions, certificates, runs, unreadable = [], accepted, erasure, scan } = report;
  const { endOfSupport, backupSchedule } = maintenanceFacts(report, language);
  const findings = findingRows(health, language, frontEnd);
  const applications = applicationRows(health, language);
  const openIssueTables = [
    ...(findings.length === 0 ? [] : [tableFromRows(recordMsg.findingColumns, findings)]),
    ...(accepted.length === 0 ? [] : [tableFromRows(recordMsg.acceptedFindingColumns, acceptedFindingRows(accepted, language))]),
  ];
  const sections = [
    `# ${msg.title(markdownCell(cluster.name))}`,
    ...(practice === true ? [`**${practiceLabels[language].note}**`] : []),
    recordMsg.generatedOn(formatLocalDate(generatedAt.at, generatedAt), formatTimeZone(generatedAt)),
    `**${formatHealthResult(health, generatedAt, language)}**`,
    ...healthSummaryLines(report, language).map(markdownCell),
    section(
      msg.cluster,
      table(
        [msg.item, msg.value],
        [
          ...(['customer', 'project'] as const).flatMap((key) =>
            report.project?.[key] ? [[recordMsg[key], report.project[key]]] : [],
          ),
          [msg.kubernetes, cluster.kubernetes],
          [recordMsg.endOfSupport, endOfSupport],
          [msg.endpoint, cluster.endpoint],
          ['etcd', msg.topology(cluster.etcd, listEtcdHosts(report))],
          [recordMsg.backupSchedule, backupSchedule],
          [recordMsg.cni, networks.plugin[language]],
          [msg.pods, networks.pods],
          [msg.services, networks.services],
          [msg.domain, networks.dnsDomain],
        ],
      ),
    ),
    section(msg.nodes, tableFromRows(recordMsg.nodeColumns, hostRows(report))),
    ...(applications.length === 0
      ? []
      : [section(applicationMessages[language].title, tableFromRows(applicationMessages[language].columns, applications))]),
    section(recordMsg.openPoints, ...(openIssueTables.length === 0 ? [msg.noOpenIssues] : openIssueTables)),
    section(recordMsg.renewals, tableFromRows(recordMsg.renewalColumns, renewalRows(certificates, owner, generatedAt, language))),
    ...recordSections(report, language),
    ...latestRunReports(runs).map(({ report: { messages, content }, run }) =>
      section(messages[language].title, ...content(run, generatedAt, language).paragraphs),
    ),
    section(
      msg.versions,
      table(
        [msg.part, msg.version],
        versions.map((part) => [part.name, part.version]),
      ),
    ),
    section(msg.certificates, msg.certificatesNote[frontEnd], certificateTable(report, language)),
    ...connectivitySection(report.connectivityChecks ?? [], report.generatedAt, language),
    ...skippedSection(report, language, frontEnd),
    section(
      msg.runs,
      ...earlierRunsTable(report, language),
      ...runs.flatMap((run) => runSection(run, report, language)),
      ...unreadable.flatMap((run) => [`### ${run}`, msg.journalDamaged]),
    ),
    ...(scan === undefined
      ? []
      : [
          section(
            msg.hardeningScanHeading,
            msg.scanned(
              formatLocalTime(scan.at, generatedAt),
              benchmark,
              scan.items.filter(({ state }) => state === 'recommended').length,
              scan.items.length,
            ),
            table(
              [msg.item, msg.setting, msg.value, msg.recommended, msg.node, msg.reason],
              groupDeviations(scan.items).map(({ id, subject, found, wanted, hosts }) => [
                ...[id, subject, found, formatExpectedValue(wanted, language), hosts.join(', ')],
                deviationReasons[id]?.[language] ?? '',
              ]),
            ),
          ),
        ]),
    ...(erasure === undefined
      ? []
      : [
          section(
            msg.erasure,
            msg.erased(formatLocalTime(erasure.at, generatedAt), markdownCell(erasure.by)),
            erasure.erased.map((name) => `- ${markdownCell(name)}`).join('\n'),
          ),
        ]),
  ];
  return `${sections.join('\n\n')}\n`;
}

/** The lines below the health check's result on the first page. */
export function healthSummaryLines(report: Report, language: Language): string[] {
  const latest = report.runs.at(-1);
  const lines = healthDetails(report.health, language);
  if (latest === undefined || latest.status === 'success') return lines;
  const outcome = reportMessages[language].outcome[latest.status];
  return [...lines, recordMessages[language].health.latestRun(runOperationName(report, latest, language), outcome)];
}

/** Whether the cluster health check is a run's only test, as in a repair or an apply that only repaired. */
export function isRepair({ steps }: RunState): boolean {
  const tests = [...steps].filter(({ phase }) => phase === 'verify');
  return tests.length > 0 && tests.every(({ title }) => title === clusterHealthy.title);
}

/** Whether a run has all tests. Backups, renewals and repairs do not. */
export const isFullRun = ({ steps }: RunState): boolean => [...steps].some(({ title }) => title === podNetwork.title);

/** The latest successful run with all tests; failing that, the latest run. */
export const findLatestFullRun = (runs: readonly RunState[]): RunState | undefined => {
  const candidates = [runs.filter(isFullRun), runs.filter((run) => !isRepair(run)), runs];
  return candidates.flatMap((group) => group.findLast(({ status }) => status === 'success') ?? [])[0] ?? runs.at(-1);
};

/** Each test and each check: purpose, steps, expected, found, conclusion, and the digest of its evidence. */
function recordSections({ preflight, testRecords = [], health, generatedAt }: Report, language: Language): string[] {
  const msg = reportMessages[language];
  const recordMsg = recordMessages[language];
  const columns = recordMsg.recordColumns;
  const tests = testRows(testRecords, health, generatedAt, language).map((test) =>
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
    ...(preflight === undefined
      ? []
      : [
          section(
            recordMsg.checks,
            formatChecksIntro(preflight, language),
            tableFromRows(columns, checkRows(preflight, language)),
          ),
        ]),
  ];
}

function skippedSection({ runs, generatedAt }: Report, language: Language, frontEnd: FrontEnd): string[] {
  const msg = reportMessages[language];
  const lastFullRun = findLatestFullRun(runs);
  const steps = lastFullRun === undefined ? [] : skippedSteps(lastFullRun);
  if (steps.length === 0) return [];
  const rows = steps.map((step) => [
    stepLabel(step.title, language),
    step.host,
    step.skip?.by ?? '',
    step.skip === undefined ? '' : formatLocalTime(step.skip.at, generatedAt),
    skipConsequence(step.title, language) ?? '',
  ]);
  return [
    section(
      msg.skipped,
      msg.skippedNote[frontEnd],
      table([msg.step, msg.node, msg.skippedBy, msg.when, msg.skipConsequence], rows),
    ),
  ];
}

const section = (title: string, ...paragraphs: readonly string[]): string => [`## ${title}`, ...paragraphs].join('\n\n');

/** A table of the fields that `columns` names. */
const tableFromRows = (columns: Readonly<Record<string, string>>, rows: readonly Readonly<Record<string, string>>[]): string =>
  table(
    Object.values(columns),
    rows.map((row) => Object.keys(columns).map((field) => row[field] ?? '')),
  );

function certificateTable({ certificates, generatedAt }: Report, language: Language): string {
  const msg = reportMessages[language];
  const sorted = [...certificates].sort((a, b) => (`${a.notAfter} ${a.name}` < `${b.notAfter} ${b.name}` ? -1 : 1));
  return table(
    [msg.certificate, msg.node, msg.subject, msg.issuer, msg.from, msg.until],
    sorted.map(({ name, host, subject, issuer, notBefore, notAfter }) => [
      name,
      host ?? '',
      subject,
      issuer,
      formatLocalDate(notBefore, generatedAt),
      formatLocalDate(notAfter, generatedAt),
    ]),
  );
}

/** The name of a run's operation; empty for a run of the first release. */
export function runOperationName({ operations }: Report, { run }: RunOutline, language: Language): string {
  const name = operations?.get(run);
  return name === undefined ? '' : runTitles(name, language).name;
}

function earlierRunsTable(report: Report, language: Language): string[] {
  const msg = reportMessages[language];
  const detailed = new Set(report.runs.map(({ run }) => run));
  const rows = report.history
    .filter(({ run }) => !detailed.has(run))
    .map((one) => [
      one.run,
      runOperationName(report, one, language),
      one.startedAt === undefined ? '' : formatLocalTime(one.startedAt, report.generatedAt),
      msg.outcome[one.status],
    ]);
  return rows.length === 0 ? [] : [msg.earlierRuns, table([msg.runId, msg.operation, msg.when, msg.result], rows)];
}

function runSection(run: RunState, report: Report, language: Language): string[] {
  const { generatedAt } = report;
  const msg = reportMessages[language];
  const steps = [...run.steps];
  const startTime = run.startedAt === undefined ? '' : formatLocalTime(run.startedAt, generatedAt);
  const isExecuted = (step: StepState): boolean => step.status !== 'satisfied' && step.startedAt !== undefined;
  const executedCount = steps.filter((step) => isExecuted(step) && step.status !== 'skipped').length;
  // tests change nothing, but readers want to see that they passed
  const listed = steps.filter((step) => isExecuted(step) || (step.phase === 'verify' && step.status === 'satisfied'));
  return [
    `### ${run.run} ${markdownCell(runOperationName(report, run, language))}`.trimEnd(),
    msg.run(startTime, formatSeconds(elapsed(run, run.at)), msg.outcome[run.status], executedCount, steps.length),
    ...run.leftOut.map((one) => msg.hostExcluded(markdownCell(formatProblemLine(one, language)))),
    ...availabilityLines(run.availability ?? [], language).map(markdownCell),
    ...(listed.length === 0 ? [] : [stepTable(listed, run.at, language)]),
    ...(run.problems.length === 0
      ? []
      : [run.problems.map((one) => `- ${markdownCell(formatProblemLine(one, language))}`).join('\n')]),
  ];
}

/** What failed, on which host, and the known cause; of a notice, what it is about. */
function formatProblemLine(problem: Problem, language: Language): string {
  const [first] = findProblemCauses(problem);
  const cause = first === undefined ? [] : [first.cause.messages[language](...first.captures).what];
  const host = problem.host === undefined ? [] : [problem.host];
  const { what, found } = explainForUi(problem, language);
  return [...host, what, ...(isNotice(problem) ? [found] : cause)].join(language === 'zh' ? '：' : ': ');
}

const stepTable = (steps: readonly StepState[], at: number, language: Language): string => {
  const msg = reportMessages[language];
  return table(
    [msg.phase, msg.step, msg.node, msg.result, msg.duration],
    steps.map((step) => [
      phaseLabels[step.phase][language],
      stepLabel(step.title, language),
      step.host,
      formatStepResult(step, language),
      formatSeconds(elapsed(step, at)),
    ]),
  );
};

const formatSeconds = (milliseconds: number): string => `${(milliseconds / 1000).toFixed(1)} s`;

/** The nodes with the role `etcd`; none if the masters run it. */
export const listEtcdHosts = ({ nodes }: Pick<Report, 'nodes'>): string[] =>
  nodes.filter(({ roles }) => roles.includes('etcd')).map(({ name }) => name);
