import type { NewestSupported } from '../../catalog/newest.ts';
import type { Finding } from '../../preflight/check.ts';
import type { Sheet } from '../../contract/documents.ts';
import type { Draft } from '../../spec/draft/draft.ts';
import type { HostFacts } from '../../model/facts.ts';
import { explain, type Problem } from '../../problems/problem.ts';
import type { Language } from '../../model/language.ts';
import { listExternalNics, listDataDisks, findPotentialConflicts, probedAt } from './host.ts';
import { surveyMessages } from './messages.ts';
import { markdownCell } from '../../model/text/markdown.ts';
import { formatRoles } from '../../spec/draft/row-roles.ts';

/** The facts of a host, or why there are none. Both are absent if it was not probed yet. */
export interface ProbeResult {
  readonly facts?: HostFacts | undefined;
  readonly problems?: readonly Problem[] | undefined;
}

/** The content of the document about a survey: a read-only probe of the hosts before an installation. */
export interface SurveyData {
  /** The name of the customer's site, for the document's title. */
  readonly site: string;
  /** The workspace's uid. */
  readonly cluster: string;
  readonly nodes: Draft['nodes'];
  /** The probe results, by host name. */
  readonly probeResults: ReadonlyMap<string, ProbeResult>;
  /** The newest Kubernetes version that all hosts support. */
  readonly newest: NewestSupported;
  readonly findings: readonly Finding[];
}

/** The tables of a survey: conclusions, hosts and findings. Sizes are in GB, times in UTC. */
export const surveySheets = (survey: SurveyData, language: Language): Sheet[] =>
  buildSheets(survey, language).map(({ rows, ...sheet }) => ({
    ...sheet,
    rows: rows.map((row) => row.map((value) => (typeof value === 'string' ? value.slice(0, maxCellLength) : value))),
  }));

/** Just below the cell length limit of spreadsheets. */
const maxCellLength = 32_000;

function buildSheets(survey: SurveyData, language: Language): Sheet[] {
  const msg = surveyMessages[language];
  const { nodes, probeResults, findings, newest, site: siteName } = survey;
  const hostFacts = [...probeResults.values()].flatMap(({ facts }) => facts ?? []);
  const probeTimes = hostFacts.map(probedAt);
  return [
    {
      title: msg.summary,
      head: [msg.item, msg.value],
      rows: [
        [msg.site, siteName],
        [msg.checkedAt, probeTimes.length === 0 ? '' : formatUtcTime(Math.max(...probeTimes))],
        [msg.hosts, msg.hostsChecked(hostFacts.length, nodes.length)],
        [msg.kubernetes, newest.version ?? msg.noVersion],
        ...(newest.next
          ? [[msg.whyNot(newest.next.minor), newest.next.blockers.map((limit) => msg.describeBlocker(limit)).join('; ')]]
          : []),
        [msg.hostChangesLabel, msg.noHostChanges],
      ],
    },
    {
      title: msg.hosts,
      head: [...msg.columns],
      rows: nodes.map((node) => [
        node.name,
        node.address,
        formatRoles(node.roles),
        ...buildHostCells(node.name, survey, language),
      ]),
    },
    {
      title: msg.findings,
      head: [msg.severity, msg.host, msg.what, msg.found, msg.expected, msg.remedies],
      rows: findings.map(({ severity, problem }) => {
        const { what, found: actual, expected, remedies } = explain(problem, language);
        return [msg.severities[severity], problem.host ?? msg.allHosts, what, actual, expected, remedies.join('; ')];
      }),
    },
  ];
}

function buildHostCells(name: string, { probeResults, cluster }: SurveyData, language: Language): (string | number)[] {
  const msg = surveyMessages[language];
  const { facts, problems } = probeResults.get(name) ?? {};
  if (facts === undefined) {
    const [problem] = problems ?? [];
    return [problem === undefined ? msg.notChecked : explain(problem, language).what];
  }
  const { hostname, os, arch, kernel, cgroup, cpus, memoryBytes, skewMs } = facts;
  const ipv6Addresses = facts.ipv6?.addresses ?? [];
  return [
    hostname,
    os.name,
    arch,
    kernel,
    cgroup,
    cpus,
    gigabytes(memoryBytes),
    listDataDisks(facts)
      .map((disk) => msg.disk(disk.path, disk.type, gigabytes(disk.freeBytes), gigabytes(disk.sizeBytes)))
      .join('; '),
    listExternalNics(facts)
      .map(({ name: nic, addresses }) =>
        [nic, ...[...addresses, ...ipv6Addresses.filter((a) => a.nic === nic)].map((a) => `${a.address}/${a.prefix}`)].join(' '),
      )
      .join('; '),
    Math.round(skewMs / 100) / 10,
    facts.selinux,
    findPotentialConflicts(facts, cluster)
      .filter(({ what }) => what !== 'selinux')
      .map((conflict) => msg.describeConflict(conflict))
      .join('; '),
  ];
}

const gigabytes = (bytes: number): number => Math.round(bytes / 1e8) / 10;

/** Formats ms since the epoch as `2026-03-01 08:00`. */
const formatUtcTime = (at: number): string => new Date(at).toISOString().slice(0, 16).replace('T', ' ');

/** The survey as Markdown. The same content always gives the same text. */
export function surveyMarkdown(survey: SurveyData, language: Language): string {
  const msg = surveyMessages[language];
  const sections = surveySheets(survey, language).map(
    ({ title, head, rows }) => `## ${title}\n\n${rows.length === 0 ? msg.none : table(head, rows)}`,
  );
  return `${[`# ${msg.title(markdownCell(survey.site))}`, ...sections].join('\n\n')}\n`;
}

function table(head: readonly string[], rows: Sheet['rows']): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  const paddedRows = rows.map((row) => head.map((_, at) => markdownCell(String(row[at] ?? ''))));
  return [line(head), line(head.map(() => '---')), ...paddedRows.map(line)].join('\n');
}
