import type { Assessment } from '../../adopt/assessment.ts';
import { benchmark, formatExpectedValue, groupDeviations } from '../../cluster/scan/scan.ts';
import type { Language } from '../../model/language.ts';
import { markdownCell, markdownTable, parseMarkdown } from '../../model/text/markdown.ts';
import { blockHtml, htmlPage } from '../page.ts';
import { assessmentMessages, findingTexts } from './messages.ts';

export interface Table {
  readonly title: string;
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

export const questions = ['works', 'redundancy', 'reboot'] as const;
/** The number of hosts or details that a cell lists. */
const listedItems = 12;

/** The tables of an assessment, for the document, the terminal and the UI. Times are in UTC. */
export function assessmentTables(assessment: Assessment, language: Language) {
  const msg = assessmentMessages[language];
  const { at, etcd, certificates, scan } = assessment;
  const list = (items: readonly string[]) =>
    [...items.slice(0, listedItems), ...(items.length > listedItems ? [msg.more(items.length - listedItems)] : [])].join(
      msg.separator,
    );
  const daysLeft = (notAfter: string) =>
    notAfter <= at ? msg.expired : String(Math.floor((Date.parse(notAfter) - Date.parse(at)) / 86_400_000));
  const summary = [
    [msg.verdict, msg.verdicts[assessment.verdict]],
    ...questions.map((question) => [msg.questions[question], msg.answers[assessment[question]]]),
    [msg.assessedAt, `${at.slice(0, 16).replace('T', ' ')} UTC`],
    [msg.installer, assessment.installer],
    ['Kubernetes', list(assessment.kubernetes)],
    ['etcd', list([...etcd.versions, msg.topologies[etcd.topology], ...(etcd.members > 0 ? [msg.members(etcd.members)] : [])])],
    [msg.endpoint, assessment.endpoint],
    ['PKI', assessment.pki],
    ['CNI', assessment.cni],
    [msg.firstExpiry, certificates.find(({ use }) => use !== 'other')?.notAfter.slice(0, 10) ?? ''],
    [benchmark, msg.scanResult(scan.filter(({ state }) => state === 'recommended').length, scan.length)],
  ];
  return {
    summary: {
      title: msg.summary,
      head: msg.summaryHead,
      rows: summary.map((row) => row.map((cell) => cell || msg.answers.unknown)),
    },
    findings: {
      title: msg.findings,
      head: msg.findingsHead,
      rows: assessment.findings.map(({ code, severity, hosts, details }) => {
        const [what, remedy] = findingTexts[code][language];
        return [msg.severities[severity], what, list(hosts), list(details), remedy];
      }),
    },
    hosts: {
      title: msg.hosts,
      head: msg.hostsHead,
      rows: assessment.hosts.map(({ name, address, roles, state, kubelet, runtime, os }) => [
        name,
        address,
        list(roles),
        msg.states[state],
        kubelet,
        runtime,
        os,
      ]),
    },
    certificates: {
      title: msg.certificates,
      head: msg.certificatesHead,
      rows: certificates.map(({ notAfter, host, path, subject }) => [
        notAfter.slice(0, 10),
        daysLeft(notAfter),
        host,
        path,
        subject,
      ]),
    },
    jobs: {
      title: msg.jobs,
      head: msg.jobsHead,
      rows: assessment.jobs.map(({ host, name, purpose }) => [host, name, msg.purposes[purpose]]),
    },
    scan: {
      title: benchmark,
      head: msg.scanHead,
      rows: groupDeviations(scan).map(({ id, subject, found, wanted, hosts }) => [
        id,
        subject,
        found,
        formatExpectedValue(wanted, language),
        list(hosts),
      ]),
    },
  } satisfies Record<string, Table>;
}

export function assessmentMarkdown(assessment: Assessment, language: Language): string {
  const msg = assessmentMessages[language];
  const sections = Object.values(assessmentTables(assessment, language)).map(
    ({ title, head, rows }) => `## ${title}\n\n${rows.length === 0 ? msg.none : markdownTable(head, rows)}`,
  );
  return `${[`# ${msg.title(markdownCell(assessment.cluster))}`, msg.scope, ...sections].join('\n\n')}\n`;
}

/** The assessment as a standalone, printable HTML page. */
export const assessmentPage = (assessment: Assessment, language: Language): string =>
  htmlPage(
    assessmentMessages[language].title(assessment.cluster),
    language,
    parseMarkdown(assessmentMarkdown(assessment, language)).map(blockHtml),
  );
