import type { Language } from '../model/language.ts';
import type { Block, Span } from '../model/text/markdown.ts';
import { escapeXml } from './topology/svg.ts';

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

/** Wraps a report's HTML in a standalone, printable page. */
export const htmlPage = (title: string, language: Language, body: readonly string[]): string =>
  [
    '<!doctype html>',
    `<html lang="${language === 'zh' ? 'zh-CN' : 'en'}">`,
    `<head><meta charset="utf-8"><title>${escapeXml(title)}</title><style>${style}</style></head>`,
    '<body>',
    ...body,
    '</body>',
    '</html>\n',
  ].join('\n');

export function blockHtml(block: Block): string {
  switch (block.kind) {
    case 'heading':
      return `<h${block.level}>${lineHtml(block.line)}</h${block.level}>`;
    case 'paragraph':
      return `<p>${lineHtml(block.line)}</p>`;
    case 'list': {
      const tag = block.numbered === true ? 'ol' : 'ul';
      return `<${tag}>${block.items.map((item) => `<li>${lineHtml(item)}</li>`).join('')}</${tag}>`;
    }
    case 'code':
      return `<pre>${escapeXml(block.text)}</pre>`;
    case 'table': {
      const row = (cells: readonly (readonly Span[])[], tag: 'th' | 'td') =>
        `<tr>${cells.map((cell) => `<${tag}${isShort(cell) ? ' class="short"' : ''}>${lineHtml(cell)}</${tag}>`).join('')}</tr>`;
      const rows = block.rows.map((cells) => row(cells, 'td')).join('\n');
      return `<table${block.head.length === 2 ? ' class="pairs"' : ''}><thead>${row(block.head, 'th')}</thead><tbody>\n${rows}\n</tbody></table>`;
    }
  }
}

/** Whether a cell is a date, an address or a single word, which must not wrap in a narrow column. */
const isShort = (cell: readonly Span[]): boolean =>
  /^(?:[!-~]{1,15}|[ -~]{1,10}|.{1,6})$/.test(cell.map(({ text }) => text).join(''));

export const lineHtml = (line: readonly Span[]): string =>
  line.map(({ text, as }) => (as === undefined ? escapeXml(text) : `<${as}>${escapeXml(text)}</${as}>`)).join('');
