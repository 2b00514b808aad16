// The rows of the tables that the report and the delivery document share.
import { checks } from '../preflight/all.ts';
import type { Finding } from '../preflight/check.ts';
import type { CertificateSummary } from '../contract/hand-over.ts';
import type { Acceptance } from '../spec/draft/draft.ts';
import type { HostFacts } from '../model/facts.ts';
import type { Language } from '../model/language.ts';
import { isUserCertificate } from '../model/pki-names.ts';
import { explainInWindow, type Problem } from '../problems/problem.ts';
import type { RunState, StepState } from '../operations/run/state.ts';
import { wordsOf } from '../operations/step-kinds.ts';
import { podNetwork } from '../plan/steps/health-checks.ts';
import { sizeText } from '../model/text/size.ts';
import { isSeenHealthy, type PresentHealth } from './health.ts';
import { day, type Made, minute } from './local-time.ts';
import { checkMethods, testMethods } from './methods.ts';
import { recordWords } from './record-words.ts';
import { reportWords } from './words.ts';

export interface ReportedNode {
  readonly name: string;
  readonly address: string;
  readonly roles: readonly string[];
  readonly hardware?: Pick<HostFacts, 'os' | 'cpus' | 'memoryBytes'> | undefined;
}

/** An acceptance with what was found. */
export type Accepted = Acceptance & { readonly problem?: Problem | undefined };

/** The checks before a run, by their ids, and the SHA-256 of the file that has their facts. */
export interface Checked {
  readonly run: string;
  readonly checks: readonly string[];
  readonly findings: readonly Finding[];
  readonly digest: string;
}

/** A test, the run that made it, and the SHA-256 of that run's journal. */
export interface Tested {
  readonly run: string;
  readonly step: StepState;
  readonly digest: string;
}

/** Where an export has the evidence of a run. */
export const evidenceFiles = (run: string) => ({ journal: `journals/${run}.jsonl`, checks: `journals/${run}.checks.json` });

interface Hosts {
  readonly nodes: readonly ReportedNode[];
  readonly endpointHosts?: readonly ReportedNode[];
}

export const hostRows = ({ nodes, endpointHosts = [] }: Hosts) =>
  [...nodes, ...endpointHosts].map(({ name, address, roles, hardware }) => ({
    name,
    address,
    roles: roles.join(', '),
    system: hardware?.os.name ?? '',
    cpus: String(hardware?.cpus ?? ''),
    memory: hardware === undefined ? '' : sizeText(hardware.memoryBytes),
  }));

/** How many days before the end something should be done; never before half of a certificate's time is over. */
const notice = { cluster: 30, user: 7, authority: 180 } as const;

/** For each kind of certificate: when the first one expires, who sees to it, and what happens otherwise. */
export function renewalRows(certificates: readonly CertificateSummary[], owner: string, made: Made, language: Language) {
  const w = recordWords[language];
  const kindOf = ({ name, authority }: CertificateSummary) =>
    authority ? 'authority' : isUserCertificate(name) ? 'user' : 'cluster';
  return (['cluster', 'user', 'authority'] as const).flatMap((kind) => {
    const [first] = certificates.filter((one) => kindOf(one) === kind).sort((a, b) => a.notAfter.localeCompare(b.notAfter));
    if (first === undefined) return [];
    const end = Date.parse(first.notAfter);
    const due = Math.max(end - notice[kind] * 86_400_000, (Date.parse(first.notBefore) + end) / 2);
    return [{ ...w.expiring[kind], renewBy: day(due, made), until: day(end, made), owner: owner === '' ? w.noOwner : owner }];
  });
}

function problemText(problem: Problem, language: Language): string {
  const { what, found } = explainInWindow(problem, language);
  return (language === 'zh' ? `${what}（${found}）` : `${what} (${found})`).replaceAll('`', '');
}

export const pointRows = (accepted: readonly Accepted[], language: Language) =>
  accepted.map(({ code, problem, host = '', by, reason, customer = '', ticket = '', deadline = '' }) => {
    const finding = problem === undefined ? code : problemText(problem, language);
    return { finding, host, by, customer, ticket, reason, deadline };
  });

/** The most problems in one cell. */
const most = 3;

function foundText(problems: readonly Problem[], language: Language): string {
  const told = problems.slice(0, most).map((one) => [one.host ?? [], problemText(one, language)].flat().join(': '));
  return [...told, ...(problems.length > most ? [recordWords[language].more(problems.length - most)] : [])].join('; ');
}

/** A row for each check; those that were not made come last. A run does not begin with a blocker, so each one here was accepted. */
export function checkRows({ checks: made, findings }: Checked, language: Language) {
  const w = recordWords[language];
  return [
    ...new Set([
      ...made,
      ...findings.map(({ check }) => check),
      ...checks.flatMap(({ id, appliesTo }) => (appliesTo ? [id] : [])),
    ]),
  ].map((id) => {
    const [steps, expected] = checkMethods[id]?.[language] ?? ['', ''];
    const about = { purpose: checks.find((check) => check.id === id)?.name[language] ?? w.otherCheck, steps, expected };
    const own = findings.filter(({ check }) => check === id);
    if (own.length === 0 && !made.includes(id)) return { ...about, found: w.notRun, result: w.notApplicable };
    if (own.length === 0) return { ...about, found: w.noFinding, result: reportWords[language].proven };
    const problems = own.map(({ problem }) => problem);
    const result = own.some(({ severity }) => severity === 'blocker') ? w.accepted : w.warning;
    return { ...about, found: foundText(problems, language), result };
  });
}

/** Where the evidence of the checks is, as a sentence. */
export function checksLead(checked: Checked | undefined, language: Language): string {
  const w = recordWords[language];
  return checked === undefined ? w.notRecorded : w.checksLead(w.inExport(evidenceFiles(checked.run).checks, checked.digest));
}

/** The tests of a run. That of the pod network is not repeated if nothing has changed, and is then taken from the run that made it. */
export function testsOf(run: RunState | undefined, runs: readonly RunState[]): Omit<Tested, 'digest'>[] {
  const testsIn = ({ run, steps }: RunState) =>
    [...steps].filter(({ phase }) => phase === 'verify').map((step) => ({ run, step }));
  if (run === undefined) return [];
  const made = runs
    .slice(0, runs.indexOf(run) + 1)
    .flatMap(testsIn)
    .findLast(({ step }) => step.title === podNetwork.title && (step.status === 'changed' || step.lastOutput !== undefined));
  return testsIn(run).map((test) =>
    test.step.title === podNetwork.title && test.step.status === 'satisfied' ? (made ?? test) : test,
  );
}

/** Unless the cluster was just seen to be healthy, a passed test is told as a thing of the past. */
export const testRows = (tested: readonly Tested[], health: PresentHealth, made: Made, language: Language) =>
  tested.map(({ run, step, digest }) => {
    const w = recordWords[language];
    const [steps, expected] = testMethods[step.title]?.[language] ?? ['', ''];
    const passed = step.status === 'changed' || step.status === 'satisfied';
    const when = step.finishedAt === undefined ? '' : minute(step.finishedAt, made);
    const found = passed ? (step.lastOutput ?? w.asExpected) : foundText(step.problems, language);
    const isPast = passed && !isSeenHealthy(health);
    return {
      purpose: wordsOf(step.title, language),
      host: step.host,
      when,
      steps,
      expected,
      found: isPast ? w.health.foundThen(when, found) : found,
      result: isPast ? w.health.passedThen(when) : resultOf(step, language),
      evidence: w.inExport(evidenceFiles(run).journal, digest),
    };
  });

/** The result of a step in words. A test either passed, or was skipped and not made. */
export const resultOf = ({ status, phase }: Pick<StepState, 'status' | 'phase'>, language: Language): string => {
  const w = reportWords[language];
  if (phase === 'verify' && status === 'skipped') return w.notProven;
  if (phase === 'verify' && (status === 'changed' || status === 'satisfied')) return w.proven;
  return w.status[status];
};
