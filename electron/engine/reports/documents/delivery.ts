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
 * the report, it contains no secrets. A template without the tags of the health check gets its result on top, and its findings
 * among the accepted ones.
 * @throws {ProblemError} `document.template`
 */
export function deliveryDocument(report: Report, language: Language, own?: OwnTemplate): Buffer {
  const w = reportWords[language];
  const { cluster, practice, networks, versions, certificates, runs, unreadable = [], accepted } = report;
  const finishing = finishingRun(runs);
  const { made, health, checked, tested = [], owner = '' } = report;
  const time = (at: number | undefined) => (at === undefined ? '' : minute(at, made));
  // a decision to skip a step is listed like an accepted finding
  const skipped = finishing === undefined ? [] : skippedSteps(finishing);
  const renewals = [...certificates].sort((a, b) => a.notAfter.localeCompare(b.notAfter) || a.name.localeCompare(b.name));
  const first = renewals.find(({ name }) => !isUserCertificate(name));
  const findings = findingRows(health, language, 'cli');
  const points = [
    ...pointRows(accepted, language),
    ...skipped.map(({ title, host, skip }) => ({
      finding: `${w.status.skipped}: ${wordsOf(title, language)}`,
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
    health: healthResult(health, made, language),
    healthDetails: statementLines(report, language).join('\n'),
    healthFindings: findings,
    healthFindingCount: findings.length,
    cluster: markedName({ name: cluster.name, practice }, language),
    made: recordWords[language].made(day(made.at, made), zoneOf(made)),
    topology: wordDrawing(drawingIn(report, language)),
    kubernetes: cluster.kubernetes,
    endpoint: cluster.endpoint,
    etcd: w.topology(cluster.etcd),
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
        outcome: w.outcome[run.status],
      })),
      ...unreadable.map((run) => ({ run, operation: '', begun: '', ended: '', outcome: w.unreadable })),
    ],
    nodes: hostRows(report),
    versions: versions.map(({ name, version }) => ({ name, version })),
    proofs: testRows(tested, health, made, language).map(({ purpose, ...rest }) => ({ proof: purpose, ...rest })),
    ...runReportData(runs, made, language),
    checks: checked === undefined ? [] : checkRows(checked, language),
    checksEvidence: checksLead(checked, language),
    renewals: renewalRows(certificates, owner, made, language),
    firstExpiry: first ? `${first.name}${first.host === undefined ? '' : ` (${first.host})`}, ${day(first.notAfter, made)}` : '',
    certificates: renewals.map(({ name, host = '', notAfter }) => ({ name, host, until: day(notAfter, made) })),
  };
  return fillWord(
    own?.content ?? wordTemplate('delivery', language),
    (hasTag) => {
      const open = hasTag('#healthFindings') ? points : [...findingsAsPoints, ...points];
      return {
        values: { ...values, openPoints: open.length, accepted: open },
        before: hasTag('health') ? '' : healthStatement('left'),
      };
    },
    own?.name ?? '',
  );
}

/**
 * The change request of a plan, for approval before it is carried out: for each host the changes, the affected services, and how
 * to undo them.
 * @throws {ProblemError} `document.template`
 */
export function changeSheet(
  cluster: NamedCluster,
  planned: readonly PlannedStep[],
  language: Language,
  own?: OwnTemplate,
): Buffer {
  const w = runbookWords[language];
  const hosts = changesByHost(planned, language);
  const steps = hosts.flatMap((host) => host.steps);
  return fillWord(
    own?.content ?? wordTemplate('change-sheet', language),
    {
      cluster: markedName(cluster, language),
      steps: steps.length,
      hostCount: hosts.length,
      forever: steps.filter(({ risk }) => risk === 'irreversible').length,
      hosts: hosts.map(({ host, steps: changes, services, undo }) => ({
        host,
        changes: changes.map(({ title, risk, does }) => ({ title, risk: w.risk[risk], does: does.join('\n') })),
        services: services.length === 0 ? w.noServices : w.listed(services),
        undo: undo.join('\n'),
      })),
    },
    own?.name ?? '',
  );
}

/** For each operation that has a report: a list with that of its latest run, or an empty one. */
const runReportData = (runs: readonly RunState[], made: Made, language: Language): Record<string, object[]> =>
  Object.fromEntries(
    Object.entries(runReports).map(([operation, { covers, content, table }], index) => {
      const run = runs.findLast(covers);
      if (run === undefined) return [operation, []];
      const { summary, findings, rows } = content(run, made, language);
      // each drawing needs ids of its own
      const drawn = rows.map(({ cells, timeline }, at) => ({
        ...cells,
        timeline: wordDrawing(timeline, 100_000 * (100 * index + at + 1)),
      }));
      return [operation, [{ summary, findings: findings.map((finding) => ({ finding })), [table.tag]: drawn }]];
    }),
  );
