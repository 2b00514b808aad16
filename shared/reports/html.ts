import type { Language } from '../model/language.ts';
import { type Block, parseMarkdown } from '../model/text/markdown.ts';
import { drawTopology } from './topology/drawing.ts';
import { type Svg, svgText } from './topology/svg.ts';
import { type Report, reportText } from './report.ts';
import { reportMessages } from './messages.ts';
import { drawnEndpointHost } from './topology/cluster.ts';
import { endpointHostTypeOfHost } from '../spec/endpoint-hosts.ts';
import { htmlPage, blockHtml, lineHtml } from './page.ts';
import { latestRunReports } from './run-reports.ts';

const isSection = (block: Block): block is Block & { kind: 'heading' } => block.kind === 'heading' && block.level === 2;

/** Renders the report as a standalone, printable HTML page with a drawing of the cluster. */
export function reportPage(report: Report, language: Language): string {
  const blocks = parseMarkdown(reportText(report, language));
  // everything before the first section is the cover page
  const firstSection = blocks.findIndex(isSection);
  const timelines = new Map(
    latestRunReports(report.runs).map(({ report: { messages, content }, run }) => [
      messages[language].title,
      content(run, report.generatedAt, language).rows.map(({ timeline }) => svgText(timeline)),
    ]),
  );
  const sections = blocks.flatMap((block, index) => (isSection(block) ? [{ at: index, title: lineHtml(block.line) }] : []));
  return htmlPage(reportMessages[language].title(report.cluster.name), language, [
    '<header>',
    ...blocks.slice(0, firstSection).map(blockHtml),
    reportDrawing(report, language),
    '</header>',
    ...sections.flatMap(({ at: index, title }, i) => [
      ...blocks.slice(index, sections[i + 1]?.at).map(blockHtml),
      ...(timelines.get(title) ?? []),
    ]),
  ]);
}

/** The drawing of the cluster as SVG. */
export const reportDrawing = (report: Report, language: Language): string => svgText(drawReportTopology(report, language));

export const drawReportTopology = ({ cluster, networks, nodes, endpointHosts = [] }: Report, language: Language): Svg =>
  drawTopology(
    {
      endpoint: cluster.endpoint.replace(/^https:\/\//, ''),
      nodes: nodes.map(({ name, address, addressV6, roles }) => ({
        name,
        address,
        addressV6,
        master: roles.includes('master'),
        etcd: roles.includes('etcd'),
        state: 'planned',
      })),
      endpointHosts: endpointHosts.map(({ name, address }) =>
        drawnEndpointHost(endpointHostTypeOfHost(name), address, 'planned'),
      ),
      pods: networks.pods,
      services: networks.services,
    },
    language,
  );
