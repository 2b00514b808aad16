import type { Language } from '../model/language.ts';
import { type Block, blocksOf, type Span } from '../model/text/markdown.ts';
import { drawingOf } from './topology/drawing.ts';
import { escaped, type Svg, svgText } from './topology/svg.ts';
import { type Report, reportText } from './report.ts';
import { reportWords } from './words.ts';
import { drillParagraphs, type DrillRun, latestDrill } from './drill/record.ts';
import { timelineOf } from './drill/timeline.ts';
import { drillWords } from './drill/words.ts';
import type { Made } from './local-time.ts';
import { drawnEndpointHost } from './topology/cluster.ts';
import { declarationOfHost } from '../spec/endpoint-hosts.ts';

const style = `
body { margin: 40px auto; max-width: 960px; padding: 0 24px; color: #17212c; font: 14px/1.5 Inter, "Segoe UI", "PingFang SC", "Microsoft YaHei", "Noto Sans CJK SC", sans-serif; }
h1 { font-size: 26px; } h2 { margin-top: 36px; font-size: 18px; } h3 { font-size: 15px; }
table { width: 100%; border-collapse: collapse; font-size: 13px; }
th, td { padding: 5px 10px 5px 0; border-bottom: 1px solid #d9dfe6; text-align: left; vertical-align: top; overflow-wrap: anywhere; }
th { color: #556372; font-weight: 600; } thead { display: table-header-group; } tr { break-inside: avoid; }
svg { display: block; width: 100%; margin: 24px 0; }
th { overflow-wrap: normal; } .short { white-space: nowrap; } h2, h3 { break-after: avoid; } p { overflow-wrap: anywhere; }
table + table { margin-top: 20px; } .pairs { break-inside: avoid; } .pairs th:first-child { width: 28%; }
@page { size: A4; margin: 18mm 15mm; @bottom-center { content: counter(page) " / " counter(pages); font: 9pt sans-serif; color: #556372; } }
@media print {
  body { margin: 0; padding: 0; max-width: none; font-size: 10pt; } table { font-size: 8.5pt; } th, td { padding: 3px 8px 3px 0; }
  header { padding-top: 30mm; text-align: center; break-after: page; }
}`;

const isSection = (block: Block): block is Block & { kind: 'heading' } => block.kind === 'heading' && block.level === 2;

/** The report as a page of its own, with a drawing of the cluster: to be read in any browser, and printed. */
export function reportPage(report: Report, language: Language): string {
  const blocks = blocksOf(reportText(report, language));
  // what is before the first section is the cover
  const first = blocks.findIndex(isSection);
  const drill = blocks.findIndex((block) => isSection(block) && lineText(block.line) === drillWords[language].title);
  const afterDrill = drill < 0 ? blocks.length : blocks.findIndex((block, at) => at > drill && isSection(block));
  return page(reportWords[language].title(report.cluster.name), language, [
    '<header>',
    ...blocks.slice(0, first).map(blockText),
    reportDrawing(report, language),
    '</header>',
    ...blocks.slice(first, afterDrill).map(blockText),
    ...timelines(latestDrill(report.runs), language),
    ...blocks.slice(afterDrill).map(blockText),
  ]);
}

/** The report of one failover drill, with the timeline of each fault. */
export function drillPage(run: DrillRun, made: Made, language: Language): string {
  const words = drillWords[language];
  const title = words.heading(words.title, run.cluster);
  return page(title, language, [
    `<h1>${escaped(title)}</h1>`,
    ...blocksOf(drillParagraphs(run, made, language).join('\n\n')).map(blockText),
    ...timelines(run, language),
    `<p>${words.signatures}</p>`,
  ]);
}

const timelines = (run: DrillRun | undefined, language: Language): string[] =>
  (run?.faults ?? []).map((result) => svgText(timelineOf(result, language)));

const page = (title: string, language: Language, body: readonly string[]): string =>
  [
    '<!doctype html>',
    `<html lang="${language === 'zh' ? 'zh-CN' : 'en'}">`,
    `<head><meta charset="utf-8"><title>${escaped(title)}</title><style>${style}</style></head>`,
    '<body>',
    ...body,
    '</body>',
    '</html>\n',
  ].join('\n');

/** The drawing of the cluster as SVG. */
export const reportDrawing = (report: Report, language: Language): string => svgText(drawingIn(report, language));

export const drawingIn = ({ cluster, networks, nodes, endpointHosts = [] }: Report, language: Language): Svg =>
  drawingOf(
    {
      endpoint: cluster.endpoint.replace(/^https:\/\//, ''),
      nodes: nodes.map(({ name, address, roles }) => ({ name, address, master: roles.includes('master'), state: 'planned' })),
      endpointHosts: endpointHosts.map(({ name, address }) => drawnEndpointHost(declarationOfHost(name), address, 'planned')),
      pods: networks.pods,
      services: networks.services,
    },
    language,
  );

function blockText(block: Block): string {
  switch (block.kind) {
    case 'heading':
      return `<h${block.level}>${lineText(block.line)}</h${block.level}>`;
    case 'paragraph':
      return `<p>${lineText(block.line)}</p>`;
    case 'list': {
      const tag = block.numbered === true ? 'ol' : 'ul';
      return `<${tag}>${block.items.map((item) => `<li>${lineText(item)}</li>`).join('')}</${tag}>`;
    }
    case 'code':
      return `<pre>${escaped(block.text)}</pre>`;
    case 'table': {
      const row = (cells: readonly (readonly Span[])[], tag: 'th' | 'td') =>
        `<tr>${cells.map((cell) => `<${tag}${isShort(cell) ? ' class="short"' : ''}>${lineText(cell)}</${tag}>`).join('')}</tr>`;
      const rows = block.rows.map((cells) => row(cells, 'td')).join('\n');
      return `<table${block.head.length === 2 ? ' class="pairs"' : ''}><thead>${row(block.head, 'th')}</thead><tbody>\n${rows}\n</tbody></table>`;
    }
  }
}

/** A date, an address or a word, which a narrow column must not break. */
const isShort = (cell: readonly Span[]): boolean =>
  /^(?:[!-~]{1,15}|[ -~]{1,10}|.{1,6})$/.test(cell.map(({ text }) => text).join(''));

const lineText = (line: readonly Span[]): string =>
  line.map(({ text, as }) => (as === undefined ? escaped(text) : `<${as}>${escaped(text)}</${as}>`)).join('');
