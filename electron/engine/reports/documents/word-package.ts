import PizZip from 'pizzip';

/** Escapes text for XML, and removes characters that XML 1.0 does not allow. */
export const escapeXml = (text: string): string => printable(text).replace(/[<>&"']/g, (c) => `&#${c.charCodeAt(0)};`);

/** Removes control characters except line breaks and tabs; unpaired surrogates become U+FFFD. */
export const printable = (text: string): string =>
  text.replace(/\p{Cs}/gu, '\ufffd').replace(/[^\P{Cc}\t\n\r]|[\ufffe\uffff]/gu, '');

/** A "run" is WordprocessingML's term for a span of text with one format. */
const run = (text: string, bold = false): string =>
  `<w:r>${bold ? '<w:rPr><w:b/></w:rPr>' : ''}<w:t xml:space="preserve">${escapeXml(text)}</w:t></w:r>`;

/** A paragraph; the `Code` style is for commands. */
export const paragraph = (text: string, style?: 'Title' | 'Heading1' | 'Code' | 'Cover' | 'Centred' | 'Lead'): string =>
  `<w:p>${style ? `<w:pPr><w:pStyle w:val="${style}"/></w:pPr>` : ''}${run(text)}</w:p>`;

/** A bold title and a text in a frame. It uses no named style, so that it also works in custom templates. */
export function framedParagraph(title: string, text: string, align: 'left' | 'center'): string {
  const sides = ['top', 'left', 'bottom', 'right'].map(
    (side) => `<w:${side} w:val="single" w:sz="8" w:space="8" w:color="556372"/>`,
  );
  const layout = `<w:pBdr>${sides.join('')}</w:pBdr><w:spacing w:before="480" w:after="360" w:line="300" w:lineRule="auto"/><w:jc w:val="${align}"/>`;
  const head = `<w:r><w:rPr><w:b/><w:sz w:val="26"/></w:rPr><w:t xml:space="preserve">${escapeXml(title)}</w:t><w:br/></w:r>`;
  return `<w:p><w:pPr>${layout}</w:pPr>${head}${run(text)}</w:p>`;
}

export const pageBreak = '<w:p><w:r><w:br w:type="page"/></w:r></w:p>';

/** A4 without its margins, in twentieths of a point. */
export const textWidth = 9638;

/**
 * A table as wide as the page, with a heading row on each page. Its rows are texts, or rows that docxtemplater repeats, with the
 * loop's tags in the first and the last cell.
 * @param shares the relative column widths; equal by default
 */
export function table(
  head: readonly string[],
  rows: readonly (readonly string[])[],
  shares: readonly number[] = head.map(() => 1),
): string {
  const total = shares.reduce((sum, share) => sum + share, 0);
  const widths = shares.map((share) => Math.floor((textWidth * share) / total));
  const row = (cells: readonly string[], rowIndex: number) => {
    const isHead = rowIndex === 0;
    // a short table stays on one page
    const style = `<w:pPr><w:pStyle w:val="Cell"/>${isHead || (rowIndex < rows.length && rows.length < 10) ? '<w:keepNext/>' : ''}</w:pPr>`;
    const shade = isHead ? '<w:shd w:val="clear" w:color="auto" w:fill="E8EEF4"/>' : '';
    const cell = (text: string, column: number) =>
      `<w:tc><w:tcPr><w:tcW w:w="${widths[column] ?? 0}" w:type="dxa"/>${shade}</w:tcPr><w:p>${style}${run(text, isHead)}</w:p></w:tc>`;
    // leave space for handwriting
    const height = cells.slice(1).every((text) => text === '') ? '<w:trHeight w:val="680"/>' : '';
    return `<w:tr><w:trPr><w:cantSplit/>${height}${isHead ? '<w:tblHeader/>' : ''}</w:trPr>${cells.map(cell).join('')}</w:tr>`;
  };
  const grid = widths.map((width) => `<w:gridCol w:w="${width}"/>`).join('');
  const margins = '<w:tblCellMar><w:left w:w="80" w:type="dxa"/><w:right w:w="80" w:type="dxa"/></w:tblCellMar>';
  return `<w:tbl><w:tblPr><w:tblStyle w:val="Grid"/><w:tblW w:w="${textWidth}" w:type="dxa"/><w:tblLayout w:type="fixed"/>${margins}</w:tblPr><w:tblGrid>${grid}</w:tblGrid>${[head, ...rows].map(row).join('')}</w:tbl>${paragraph('')}`;
}

/** A row that is repeated for each entry of a list. */
export const loopRow = (list: string, tags: readonly string[]): string[] =>
  tags.map((tag, i) => `${i === 0 ? `{#${list}}` : ''}{${tag}}${i === tags.length - 1 ? `{/${list}}` : ''}`);

const namespace = 'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"';
const head = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>';
const packageTypes = 'http://schemas.openxmlformats.org/package/2006';
const word = 'application/vnd.openxmlformats-officedocument.wordprocessingml';

const heading = (id: string, size: number) =>
  `<w:style w:type="paragraph" w:styleId="${id}"><w:name w:val="${id}"/><w:pPr><w:keepNext/><w:spacing w:before="280" w:after="120"/></w:pPr><w:rPr><w:b/><w:sz w:val="${size}"/></w:rPr></w:style>`;
const code =
  '<w:style w:type="paragraph" w:styleId="Code"><w:name w:val="Code"/><w:rPr><w:rFonts w:ascii="Consolas" w:hAnsi="Consolas"/><w:sz w:val="18"/></w:rPr></w:style>';
const style = (id: string, layout: string, font: string) =>
  `<w:style w:type="paragraph" w:styleId="${id}"><w:name w:val="${id}"/><w:pPr>${layout}</w:pPr><w:rPr>${font}</w:rPr></w:style>`;
const otherStyles = [
  style(
    'Cover',
    '<w:spacing w:before="3600" w:after="400"/><w:jc w:val="center"/>',
    '<w:b/><w:color w:val="0F5D78"/><w:sz w:val="56"/>',
  ),
  style('Centred', '<w:spacing w:after="200"/><w:jc w:val="center"/>', '<w:sz w:val="26"/>'),
  style('Lead', '<w:keepNext/><w:spacing w:after="120"/>', ''),
  style('Cell', '<w:spacing w:before="40" w:after="40"/>', '<w:sz w:val="18"/>'),
].join('');
const borders = ['top', 'left', 'bottom', 'right', 'insideH', 'insideV']
  .map((side) => `<w:${side} w:val="single" w:sz="4" w:color="8A97A6"/>`)
  .join('');
const styles = `${head}<w:styles ${namespace}><w:docDefaults><w:rPrDefault><w:rPr><w:rFonts w:ascii="Calibri" w:hAnsi="Calibri" w:eastAsia="Microsoft YaHei"/><w:sz w:val="21"/></w:rPr></w:rPrDefault></w:docDefaults>${heading('Title', 40)}${heading('Heading1', 28)}${code}${otherStyles}<w:style w:type="table" w:styleId="Grid"><w:name w:val="Grid"/><w:tblPr><w:tblBorders>${borders}</w:tblBorders></w:tblPr></w:style></w:styles>`;

const field = (name: string) => `<w:fldSimple w:instr="${name}">${run('1')}</w:fldSimple>`;
const footer = `${head}<w:ftr ${namespace}><w:p><w:pPr><w:pStyle w:val="Cell"/><w:jc w:val="center"/></w:pPr>${field('PAGE')}${run(' / ')}${field('NUMPAGES')}</w:p></w:ftr>`;
/** Without this, Word opens the document in Word 2007 mode, which has no shape groups. */
const settings = `${head}<w:settings ${namespace}><w:compat><w:compatSetting w:name="compatibilityMode" w:uri="http://schemas.microsoft.com/office/word" w:val="15"/></w:compat></w:settings>`;

/** A Word document with this content, page numbers, and the few parts that every word processor requires. */
export function wordPackage(body: readonly string[]): Buffer {
  const zip = new PizZip();
  const part = (name: string, type: string) => `<Override PartName="${name}" ContentType="${type}"/>`;
  const relation = (id: string, kind: string, target: string) =>
    `<Relationship Id="${id}" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/${kind}" Target="${target}"/>`;
  const files = {
    '[Content_Types].xml': `${head}<Types xmlns="${packageTypes}/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Default Extension="xml" ContentType="application/xml"/>${part('/word/document.xml', `${word}.document.main+xml`)}${part('/word/styles.xml', `${word}.styles+xml`)}${part('/word/footer1.xml', `${word}.footer+xml`)}${part('/word/settings.xml', `${word}.settings+xml`)}</Types>`,
    '_rels/.rels': `${head}<Relationships xmlns="${packageTypes}/relationships">${relation('r1', 'officeDocument', 'word/document.xml')}</Relationships>`,
    'word/_rels/document.xml.rels': `${head}<Relationships xmlns="${packageTypes}/relationships">${relation('r1', 'styles', 'styles.xml')}${relation('r2', 'footer', 'footer1.xml')}${relation('r3', 'settings', 'settings.xml')}</Relationships>`,
    'word/styles.xml': styles,
    'word/footer1.xml': footer,
    'word/settings.xml': settings,
    'word/document.xml': `${head}<w:document ${namespace}><w:body>${body.join('')}<w:sectPr><w:footerReference xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships" w:type="default" r:id="r2"/><w:pgSz w:w="11906" w:h="16838"/><w:pgMar w:top="1134" w:right="1134" w:bottom="1134" w:left="1134" w:header="600" w:footer="600" w:gutter="0"/></w:sectPr></w:body></w:document>`,
  };
  for (const [name, text] of Object.entries(files)) zip.file(name, text, { date: new Date(1980, 0, 1) });
  // only a few pages: compressing them would take longer than building them
  return zip.generate({ type: 'nodebuffer', compression: 'STORE' });
}
