import type { PlannedStep } from '../../../../shared/contract/plans.ts';
import { markedName, type NamedCluster } from '../../../../shared/bundle/practice/words.ts';
import type { Language } from '../../../../shared/model/language.ts';
import { findingRows, healthResult } from '../../../../shared/reports/health.ts';
import { finishingRun, operationIn, type Report, statementLines } from '../../../../shared/reports/report.ts';
import { reportWords } from '../../../../shared/reports/words.ts';
import { skippedSteps } from '../../../../shared/operations/run/selectors.ts';
import { skipCost, wordsOf } from '../../../../shared/operations/step-kinds.ts';
import { changesByHost } from '../../../../shared/reports/runbook/markdown.ts';
import { runbookWords } from '../../../../shared/reports/runbook/markdown-words.ts';
import { fillWord, type WordData } from './fill-word.ts';
import { isUserCertificate } from '../../../../shared/model/pki-names.ts';
import { healthStatement, wordTemplate } from './word-templates.ts';
import { wordDrawing } from './word-drawing.ts';
import { drawingIn } from '../../../../shared/reports/html.ts';
import { day, minute, zoneOf, type Made } from '../../../../shared/reports/local-time.ts';
import { recordWords } from '../../../../shared/reports/record-words.ts';
import { checkRows, checksLead, hostRows, pointRows, renewalRows, testRows } from '../../../../shared/reports/records.ts';
import { runReports } from '../../../../shared/reports/run-reports.ts';
import type { RunState } from '../../../../shared/operations/run/state.ts';

/** A custom template; `name` is used in error messages. */
export interface OwnTemplate {
  readonly name: string;
  readonly content: Uint8Array;
}

/**
 * The delivery document: deployment record, assets, test results, expiry dates, accepted findings and places for signatures. Like
 * the report, it contains no secrets. A template without the health tags gets the health result on top, and the health findings
 * among the accepted findings.
 * @throws {ProblemError} `document.template`
 */
export function deliveryDocument(report: Report, language: Language, customTemplate?: OwnTemplate): Buffer {
  const labels = reportWords[language];
  const { cluster, practice, networks, versions, certificates, runs, unreadable = [], accepted } = report;
  const finishing = finishingRun(runs);
  const { made: createdAt, health, checked, tested = [], owner = '' } = report;
  const time = (at: number | undefined) => (at === undefined ? '' : minute(at, createdAt));
  // a decision to skip a step is listed like an accepted finding
  const skipped = finishing === undefined ? [] : skippedSteps(finishing);
  const renewals = [...certificates].sort((a, b) => a.notAfter.localeCompare(b.notAfter) || a.name.localeCompare(b.name));
  const firstToExpire = renewals.find(({ name }) => !isUserCertificate(name));
  const findings = findingRows(health, language, 'cli');
  const points = [
    ...pointRows(accepted, language),
    ...skipped.map(({ title, host, skip }) => ({
      finding: `${labels.status.skipped}: ${wordsOf(title, language)}`,
      host,
      by: skip?.by ?? '',
      reason: skipCost(title, language) ?? '',
    })),
  ];
  const findingsAsPoints = findings.map(({ host, cause, consequence, cure }) => ({
    finding: `${cause}\n${consequence}`,
    host,
    by: recordWords[language].health.notAccepted,
    reason: cure,
  }));
  const values: WordData = {
    health: healthResult(health, createdAt, language),
    healthDetails: statementLines(report, language).join('\n'),
    healthFindings: findings,
    healthFindingCount: findings.length,
    cluster: markedName({ name: cluster.name, practice }, language),
    made: recordWords[language].made(day(createdAt.at, createdAt), zoneOf(createdAt)),
    topology: wordDrawing(drawingIn(report, language)),
    kubernetes: cluster.kubernetes,
    endpoint: cluster.endpoint,
    etcd: labels.topology(cluster.etcd),
    customer: report.project?.customer ?? '',
    project: report.project?.project ?? '',
    cni: networks.plugin[language],
    pods: networks.pods,
    services: networks.services,
    domain: networks.dnsDomain,
    runs: [
      ...runs.map((run) => ({
        run: run.run,
        operation: operationIn(report, run, language),
        begun: time(run.startedAt),
        ended: time(run.finishedAt),
        outcome: labels.outcome[run.status],
      })),
      ...unreadable.map((run) => ({ run, operation: '', begun: '', ended: '', outcome: labels.unreadable })),
    ],
    nodes: hostRows(report),
    versions: versions.map(({ name, version }) => ({ name, version })),
    // the test results; custom templates depend on the tags' names
    proofs: testRows(tested, health, createdAt, language).map(({ purpose, ...rest }) => ({ proof: purpose, ...rest })),
    ...runReportData(runs, createdAt, language),
    checks: checked === undefined ? [] : checkRows(checked, language),
    checksEvidence: checksLead(checked, language),
    renewals: renewalRows(certificates, owner, createdAt, language),
    firstExpiry: firstToExpire
      ? `${firstToExpire.name}${firstToExpire.host === undefined ? '' : ` (${firstToExpire.host})`}, ${day(firstToExpire.notAfter, createdAt)}`
      : '',
    certificates: renewals.map(({ name, host = '', notAfter }) => ({ name, host, until: day(notAfter, createdAt) })),
  };
  return fillWord(
    customTemplate?.content ?? wordTemplate('delivery', language),
    (hasTag) => {
      const openPoints = hasTag('#healthFindings') ? points : [...findingsAsPoints, ...points];
      return {
        values: { ...values, openPoints: openPoints.length, accepted: openPoints },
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
  customTemplate?: OwnTemplate,
): Buffer {
  const labels = runbookWords[language];
  const hosts = changesByHost(planned, language);
  const steps = hosts.flatMap((host) => host.steps);
  return fillWord(
    customTemplate?.content ?? wordTemplate('change-sheet', language),
    {
      cluster: markedName(cluster, language),
      steps: steps.length,
      hostCount: hosts.length,
      // the number of irreversible steps; custom templates depend on the tag's name
      forever: steps.filter(({ risk }) => risk === 'irreversible').length,
      hosts: hosts.map(({ host, steps: changes, services, undo }) => ({
        host,
        changes: changes.map(({ title, risk, does }) => ({ title, risk: labels.risk[risk], does: does.join('\n') })),
        services: services.length === 0 ? labels.noServices : labels.listed(services),
        undo: undo.join('\n'),
      })),
    },
    customTemplate?.name ?? '',
  );
}

/** Template data for each operation that has a report: a list with the report of its latest run, or an empty list. */
const runReportData = (runs: readonly RunState[], createdAt: Made, language: Language): Record<string, object[]> =>
  Object.fromEntries(
    Object.entries(runReports).map(([operation, { covers, content, table }], index) => {
      const run = runs.findLast(covers);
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
