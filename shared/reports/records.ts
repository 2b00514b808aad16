// The rows of the tables that the report and the delivery document share.
import { checks } from '../preflight/all.ts';
import type { Finding } from '../preflight/check.ts';
import type { CertificateSummary } from '../contract/handover.ts';
import type { Acceptance } from '../spec/draft/draft.ts';
import type { HostFacts } from '../model/facts.ts';
import type { Language } from '../model/language.ts';
import { isUserCertificate } from '../model/pki-names.ts';
import { explainForUi, type Problem } from '../problems/problem.ts';
import type { RunState, StepState } from '../operations/run/state.ts';
import { stepLabel } from '../operations/step-kinds.ts';
import { podNetwork } from '../plan/steps/health-checks.ts';
import { formatSize } from '../model/text/size.ts';
import { isConfirmedHealthy, type CurrentHealth } from './health.ts';
import { formatLocalDate, type DocumentTime, formatLocalTime } from './local-time.ts';
import { checkMethods, testMethods } from './methods.ts';
import { recordMessages } from './record-messages.ts';
import { reportMessages } from './messages.ts';

export interface ReportedNode {
  readonly name: string;
  /** Its name in Kubernetes, if it has joined. */
  readonly hostname?: string | undefined;
  readonly address: string;
  /** In a dual-stack cluster. */
  readonly addressV6?: string | undefined;
  readonly roles: readonly string[];
  readonly hardware?: Pick<HostFacts, 'os' | 'cpus' | 'memoryBytes'> | undefined;
}

/** A preflight finding that the user accepted, with the problem that was found. */
export type AcceptedFinding = Acceptance & { readonly problem?: Problem | undefined };

/** The ids and findings of a run's preflight checks, and the SHA-256 of the file with the host facts they used. */
export interface PreflightRecord {
  readonly run: string;
  readonly checks: readonly string[];
  readonly findings: readonly Finding[];
  readonly digest: string;
}

/** A health check, the run that performed it, and the SHA-256 of that run's journal. */
export interface TestRecord {
  readonly run: string;
  readonly step: StepState;
  readonly digest: string;
}

/** The paths of a run's evidence inside an export. */
export const evidenceFiles = (run: string) => ({ journal: `journals/${run}.jsonl`, checks: `journals/${run}.checks.json` });

interface Hosts {
  readonly nodes: readonly ReportedNode[];
  readonly endpointHosts?: readonly ReportedNode[];
}

export const hostRows = ({ nodes, endpointHosts = [] }: Hosts) =>
  [...nodes, ...endpointHosts].map(({ name, hostname = name, address, addressV6, roles, hardware }) => ({
    name: hostname === name ? name : `${name} (${hostname})`,
    address: addressV6 === undefined ? address : `${address}, ${addressV6}`,
    roles: roles.join(', '),
    system: hardware?.os.name ?? '',
    cpus: String(hardware?.cpus ?? ''),
    memory: hardware === undefined ? '' : formatSize(hardware.memoryBytes),
  }));

/** How many days before expiry a certificate is due for renewal; never before half of its lifetime. */
const renewalLeadDays = { cluster: 30, user: 7, authority: 180 } as const;

/** One row for each kind of certificate: the earliest expiry, the owner, and the consequence of missing it. */
export function renewalRows(
  certificates: readonly CertificateSummary[],
  owner: string,
  generatedAt: DocumentTime,
  language: Language,
) {
  const msg = recordMessages[language];
  const kindOf = ({ name, authority }: CertificateSummary) =>
    authority ? 'authority' : isUserCertificate(name) ? 'user' : 'cluster';
  return (['cluster', 'user', 'authority'] as const).flatMap((kind) => {
    const [first] = certificates.filter((one) => kindOf(one) === kind).sort((a, b) => a.notAfter.localeCompare(b.notAfter));
    if (first === undefined) return [];
    const end = Date.parse(first.notAfter);
    const due = Math.max(end - renewalLeadDays[kind] * 86_400_000, (Date.parse(first.notBefore) + end) / 2);
    return [
      {
        ...msg.expiryConsequences[kind],
        renewBy: formatLocalDate(due, generatedAt),
        until: formatLocalDate(end, generatedAt),
        owner: owner === '' ? msg.noOwner : owner,
      },
    ];
  });
}

function formatProblem(problem: Problem, language: Language): string {
  const { what, found } = explainForUi(problem, language);
  return (language === 'zh' ? `${what}（${found}）` : `${what} (${found})`).replaceAll('`', '');
}

export const acceptedFindingRows = (accepted: readonly AcceptedFinding[], language: Language) =>
  accepted.map(({ code, problem, host = '', by, reason, customer = '', ticket = '', deadline = '' }) => {
    const finding = problem === undefined ? code : formatProblem(problem, language);
    return { finding, host, by, customer, ticket, reason, deadline };
  });

/** The maximum number of problems in one cell. */
const maxProblems = 3;

function formatProblems(problems: readonly Problem[], language: Language): string {
  const lines = problems.slice(0, maxProblems).map((one) => [one.host ?? [], formatProblem(one, language)].flat().join(': '));
  return [
    ...lines,
    ...(problems.length > maxProblems ? [recordMessages[language].more(problems.length - maxProblems)] : []),
  ].join('; ');
}

/**
 * One row for each preflight check; those that did not run come last. A blocker stops a run, so any blocker here was accepted.
 */
export function checkRows({ checks: performed, findings }: PreflightRecord, language: Language) {
  const msg = recordMessages[language];
  return [
    ...new Set([
      ...performed,
      ...findings.map(({ check }) => check),
      ...checks.flatMap(({ id, appliesTo }) => (appliesTo ? [id] : [])),
    ]),
  ].map((id) => {
    const [steps, expected] = checkMethods[id]?.[language] ?? ['', ''];
    const description = { purpose: checks.find((check) => check.id === id)?.name[language] ?? msg.otherCheck, steps, expected };
    const checkFindings = findings.filter(({ check }) => check === id);
    if (checkFindings.length === 0 && !performed.includes(id))
      return { ...description, found: msg.notRun, result: msg.notApplicable };
    if (checkFindings.length === 0) return { ...description, found: msg.noFinding, result: reportMessages[language].passed };
    const problems = checkFindings.map(({ problem }) => problem);
    const result = checkFindings.some(({ severity }) => severity === 'blocker') ? msg.accepted : msg.warning;
    return { ...description, found: formatProblems(problems, language), result };
  });
}

/** A sentence that points to the evidence of the preflight checks. */
export function formatChecksIntro(preflight: PreflightRecord | undefined, language: Language): string {
  const msg = recordMessages[language];
  return preflight === undefined
    ? msg.notRecorded
    : msg.checksLead(msg.inExport(evidenceFiles(preflight.run).checks, preflight.digest));
}

export const hasTestedPodNetwork = ({ title, status, lastOutput }: StepState): boolean =>
  title === podNetwork.title && (status === 'changed' || lastOutput !== undefined);

/**
 * The health checks of a run. The pod network check is not repeated if nothing has changed, and is then taken from the run that
 * last performed it.
 */
export function listRunTests(run: RunState | undefined, runs: readonly RunState[]): Omit<TestRecord, 'digest'>[] {
  const listTests = ({ run, steps }: RunState) =>
    [...steps].filter(({ phase }) => phase === 'verify').map((step) => ({ run, step }));
  if (run === undefined) return [];
  const lastPerformed = runs
    .slice(0, runs.indexOf(run) + 1)
    .flatMap(listTests)
    .findLast(({ step }) => hasTestedPodNetwork(step));
  return listTests(run).map((test) =>
    test.step.title === podNetwork.title && test.step.status === 'satisfied' ? (lastPerformed ?? test) : test,
  );
}

/**
 * One row for each health check. Unless the cluster was just confirmed healthy, a pass is reported with its date, as a past
 * result.
 */
export const testRows = (tests: readonly TestRecord[], health: CurrentHealth, generatedAt: DocumentTime, language: Language) =>
  tests.map(({ run, step, digest }) => {
    const msg = recordMessages[language];
    const [steps, expected] = testMethods[step.title]?.[language] ?? ['', ''];
    const passed = step.status === 'changed' || step.status === 'satisfied';
    const when = step.finishedAt === undefined ? '' : formatLocalTime(step.finishedAt, generatedAt);
    const found = passed ? (step.lastOutput ?? msg.asExpected) : formatProblems(step.problems, language);
    const isPast = passed && !isConfirmedHealthy(health);
    // an upgrade repeats a test for each of its stages, such as kube-proxy
    const [, stage] = step.id.split('@');
    return {
      purpose: `${stepLabel(step.title, language)}${stage === undefined ? '' : ` (${stage})`}`,
      host: step.host,
      when,
      steps,
      expected,
      found: isPast ? msg.health.earlierResult(when, found) : found,
      result: isPast ? msg.health.passedEarlier(when) : formatStepResult(step, language),
      evidence: msg.inExport(evidenceFiles(run).journal, digest),
    };
  });

/** The label for a step's result. A health check is reported as passed, or as not tested if it was skipped. */
export const formatStepResult = ({ status, phase }: Pick<StepState, 'status' | 'phase'>, language: Language): string => {
  const msg = reportMessages[language];
  if (phase === 'verify' && status === 'skipped') return msg.notTested;
  if (phase === 'verify' && (status === 'changed' || status === 'satisfied')) return msg.passed;
  return msg.status[status];
};
