import type { PlannedStep } from '../../../../shared/contract/plans.ts';
import { clusterDisplayName, type NamedCluster } from '../../../../shared/bundle/practice/labels.ts';
import type { Language } from '../../../../shared/model/language.ts';
import { applicationRows } from '../../../../shared/reports/applications.ts';
import { findingRows, formatHealthResult } from '../../../../shared/reports/health.ts';
import {
  findLatestFullRun,
  runOperationName,
  type Report,
  healthSummaryLines,
  maintenanceFacts,
  listEtcdHosts,
} from '../../../../shared/reports/report.ts';
import { reportMessages } from '../../../../shared/reports/messages.ts';
import { skippedSteps } from '../../../../shared/operations/run/selectors.ts';
import { skipConsequence, stepLabel } from '../../../../shared/operations/step-kinds.ts';
import { changesByHost } from '../../../../shared/reports/runbook/markdown.ts';
import { runbookMessages } from '../../../../shared/reports/runbook/markdown-messages.ts';
import { fillWord, type WordData } from './fill-word.ts';
import { isUserCertificate } from '../../../../shared/model/pki-names.ts';
import { healthStatement, wordTemplate } from './word-templates.ts';
import { wordDrawing } from './word-drawing.ts';
import { drawReportTopology } from '../../../../shared/reports/html.ts';
import { formatLocalDate, formatLocalTime, formatTimeZone, type DocumentTime } from '../../../../shared/reports/local-time.ts';
import { recordMessages } from '../../../../shared/reports/record-messages.ts';
import {
  checkRows,
  formatChecksIntro,
  hostRows,
  acceptedFindingRows,
  renewalRows,
  testRows,
} from '../../../../shared/reports/records.ts';
import { runReports } from '../../../../shared/reports/run-reports.ts';
import type { RunState } from '../../../../shared/operations/run/state.ts';

/** A custom template; `name` is used in error messages. */
export interface CustomTemplate {
  readonly name: string;
  readonly content: Uint8Array;
}

/**
 * The Word document that a customer signs to accept a cluster: deployment record, assets, test results, expiry dates, accepted
 * findings and places for signatures. Like the report, it contains no secrets. If a Word template lacks the tag `health`, the
 * health result is inserted at the top; if it lacks `#healthFindings`, those findings are listed with the accepted ones in the
 * open issues table.
 * @throws {ProblemError} `document.template`
 */
export function deliveryDocument(report: Report, language: Language, customTemplate?: CustomTemplate): Buffer {
  const labels = reportMessages[language];
  const { cluster, practice, networks, versions, certificates, runs, unreadable = [], accepted } = report;
  const latestFullRun = findLatestFullRun(runs);
  const { generatedAt: createdAt, health, preflight, testRecords = [], owner = '' } = report;
  const time = (at: number | undefined) => (at === undefined ? '' : formatLocalTime(at, createdAt));
  // a decision to skip a step is listed like an accepted finding
  const skipped = latestFullRun === undefined ? [] : skippedSteps(latestFullRun);
  const renewals = [...certificates].sort((a, b) => a.notAfter.localeCompare(b.notAfter) || a.name.localeCompare(b.name));
  const firstToExpire = renewals.find(({ name }) => !isUserCertificate(name));
  const findings = findingRows(health, language, 'cli');
  const applications = applicationRows(health, language);
  const acceptedRows = [
    ...acceptedFindingRows(accepted, language),
    ...skipped.map(({ title, host, skip }) => ({
      finding: `${labels.status.skipped}: ${stepLabel(title, language)}`,
      host,
      by: skip?.by ?? '',
      reason: skipConsequence(title, language) ?? '',
    })),
  ];
  // health findings as rows of the open issues table
  const healthRows = findings.map(({ host, cause, consequence, cure: remedy }) => ({
    finding: `${cause}\n${consequence}`,
    host,
    by: recordMessages[language].health.notAccepted,
    reason: remedy,
  }));
  // the keys are template tags, and custom templates depend on them
  const values: WordData = {
    health: formatHealthResult(health, createdAt, language),
    healthDetails: healthSummaryLines(report, language).join('\n'),
    healthFindings: findings,
    healthFindingCount: findings.length,
    cluster: clusterDisplayName({ name: cluster.name, practice }, language),
    made: recordMessages[language].generatedOn(formatLocalDate(createdAt.at, createdAt), formatTimeZone(createdAt)),
    topology: wordDrawing(drawReportTopology(report, language)),
    kubernetes: cluster.kubernetes,
    endpoint: cluster.endpoint,
    ...maintenanceFacts(report, language),
    etcd: labels.topology(cluster.etcd, listEtcdHosts(report)),
    customer: report.project?.customer ?? '',
    project: report.project?.project ?? '',
    cni: networks.plugin[language],
    pods: networks.pods,
    services: networks.services,
    domain: networks.dnsDomain,
    runs: [
      ...report.history.map((run) => ({
        run: run.run,
        operation: runOperationName(report, run, language),
        begun: time(run.startedAt),
        ended: time(run.finishedAt),
        outcome: labels.outcome[run.status],
      })),
      ...unreadable.map((run) => ({ run, operation: '', begun: '', ended: '', outcome: labels.journalDamaged })),
    ],
    nodes: hostRows(report),
    applications,
    applicationCount: applications.length,
    versions: versions.map(({ name, version }) => ({ name, version })),
    // the test results
    proofs: testRows(testRecords, health, createdAt, language).map(({ purpose, ...rest }) => ({ proof: purpose, ...rest })),
    ...runReportData(runs, createdAt, language),
    checks: preflight === undefined ? [] : checkRows(preflight, language),
    checksEvidence: formatChecksIntro(preflight, language),
    renewals: renewalRows(certificates, owner, createdAt, language),
    firstExpiry: firstToExpire
      ? `${firstToExpire.name}${firstToExpire.host === undefined ? '' : ` (${firstToExpire.host})`}, ${formatLocalDate(firstToExpire.notAfter, createdAt)}`
      : '',
    certificates: renewals.map(({ name, host = '', notAfter }) => ({ name, host, until: formatLocalDate(notAfter, createdAt) })),
  };
  return fillWord(
    customTemplate?.content ?? wordTemplate('delivery', language),
    (hasTag) => {
      const openIssues = hasTag('#healthFindings') ? acceptedRows : [...healthRows, ...acceptedRows];
      return {
        values: { ...values, openPoints: openIssues.length, accepted: openIssues },
        before: hasTag('health') ? '' : healthStatement('left'),
      };
    },
    customTemplate?.name ?? '',
  );
}

/**
 * The change request for a plan, to be approved before it runs: for each host the changes, the affected services, and how to
 * undo them.
 * @throws {ProblemError} `document.template`
 */
export function changeSheet(
  cluster: NamedCluster,
  planned: readonly PlannedStep[],
  language: Language,
  customTemplate?: CustomTemplate,
): Buffer {
  const labels = runbookMessages[language];
  const hosts = changesByHost(planned, language);
  const steps = hosts.flatMap((host) => host.steps);
  const irreversibleSteps = steps.filter(({ risk }) => risk === 'irreversible');
  return fillWord(
    customTemplate?.content ?? wordTemplate('change-sheet', language),
    {
      cluster: clusterDisplayName(cluster, language),
      steps: steps.length,
      hostCount: hosts.length,
      // the keys are template tags, and custom templates depend on them
      forever: irreversibleSteps.length,
      hosts: hosts.map(({ host, steps: changes, services, undo }) => ({
        host,
        changes: changes.map(({ title, risk, actions }) => ({ title, risk: labels.risk[risk], does: actions.join('\n') })),
        services: services.length === 0 ? labels.noServices : labels.joinList(services),
        undo: undo.join('\n'),
      })),
    },
    customTemplate?.name ?? '',
  );
}

/** Template data for each operation that has a report: a list with the report of its latest run, or an empty list. */
const runReportData = (runs: readonly RunState[], createdAt: DocumentTime, language: Language): Record<string, object[]> =>
  Object.fromEntries(
    Object.entries(runReports).map(([operation, { hasResults, content, table }], index) => {
      const run = runs.findLast(hasResults);
      if (run === undefined) return [operation, []];
      const { summary, findings, rows } = content(run, createdAt, language);
      // each drawing needs ids of its own
      const rowsWithTimelines = rows.map(({ cells, timeline }, rowIndex) => ({
        ...cells,
        timeline: wordDrawing(timeline, 100_000 * (100 * index + rowIndex + 1)),
      }));
      return [operation, [{ summary, findings: findings.map((finding) => ({ finding })), [table.tag]: rowsWithTimelines }]];
    }),
  );
