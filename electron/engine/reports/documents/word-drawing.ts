import type { Svg } from '../../../../shared/reports/topology/svg.ts';
import { textWidth, escapeXml } from './word-package.ts';

const namespaces = [
  'xmlns:wp="http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing"',
  'xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main"',
  'xmlns:wps="http://schemas.microsoft.com/office/word/2010/wordprocessingShape"',
].join(' ');
const group = 'http://schemas.microsoft.com/office/word/2010/wordprocessingGroup';
/** Word measures drawings in English Metric Units (EMU). */
const emu = { perTwip: 635, perHalfPoint: 6350 };

type Box = readonly [x: number, y: number, width: number, height: number];

const flattenElements = (element: Svg): Svg[] => [
  element,
  ...element.children.flatMap((child) => (typeof child === 'string' ? [] : flattenElements(child))),
];
const escapedText = ({ children }: Svg): string => escapeXml(children.filter((child) => typeof child === 'string').join(''));
/** The DrawingML fill for a colour such as `#1a2b3c`. */
const paint = (colour: string | number | undefined): string =>
  colour === undefined ? '<a:noFill/>' : `<a:solidFill><a:srgbClr val="${String(colour).slice(1)}"/></a:solidFill>`;

/**
 * Renders an SVG of rectangles, lines and texts as a page-wide paragraph of native Word shapes. Word accepts SVG only with a
 * fallback bitmap, which cannot be rendered without fonts.
 * @param id the drawing's id; its shapes get the following ids, and all must be unique in the document
 */
export function wordDrawing(drawing: Svg, id = 1000): string {
  const [, , width = 1, height = 1] = String(drawing.attributes['viewBox']).split(' ').map(Number);
  const scaled = (length: number) => Math.round((length * textWidth * emu.perTwip) / width);
  const position = ([x, y, cx, cy]: Box) =>
    `<a:off x="${scaled(x)}" y="${scaled(y)}"/><a:ext cx="${scaled(cx)}" cy="${scaled(cy)}"/>`;

  const renderShape = (element: Svg, index: number): string => {
    const { tag, attributes } = element;
    const n = (name: string, fallback = 0) => Number(attributes[name] ?? fallback);
    const shape = (geometry: string, box: Box, { flipped = false, text = '' } = {}) =>
      `<wps:wsp><wps:cNvPr id="${id + 1 + index}" name="${tag} ${index}"/><wps:cNvSpPr/><wps:spPr><a:xfrm${flipped ? ' flipH="1"' : ''}>${position(box)}</a:xfrm>` +
      `<a:prstGeom prst="${geometry}"><a:avLst/></a:prstGeom>${paint(tag === 'rect' ? attributes['fill'] : undefined)}` +
      `<a:ln w="${scaled(n('stroke-width', 1))}">${paint(attributes['stroke'])}</a:ln></wps:spPr>${text}` +
      '<wps:bodyPr lIns="0" tIns="0" rIns="0" bIns="0"/></wps:wsp>';
    if (tag === 'rect') return shape('rect', [n('x'), n('y'), n('width'), n('height')]);
    if (tag === 'line') {
      const [dx, dy] = [n('x2') - n('x1'), n('y2') - n('y1')];
      return shape('line', [Math.min(n('x1'), n('x2')), Math.min(n('y1'), n('y2')), Math.abs(dx), Math.abs(dy)], {
        flipped: dx * dy < 0,
      });
    }
    if (tag !== 'text') return '';
    const size = n('font-size', 12);
    const centred = attributes['text-anchor'] === 'middle';
    const boxWidth = centred ? 2 * Math.min(n('x'), width - n('x')) : width - n('x');
    const font = `${n('font-weight') > 500 ? '<w:b/>' : ''}<w:color w:val="${String(attributes['fill']).slice(1)}"/><w:sz w:val="${Math.round(scaled(size) / emu.perHalfPoint)}"/>`;
    const line = `<w:p><w:pPr><w:spacing w:before="0" w:after="0"/><w:jc w:val="${centred ? 'center' : 'left'}"/></w:pPr><w:r><w:rPr>${font}</w:rPr><w:t xml:space="preserve">${escapedText(element)}</w:t></w:r></w:p>`;
    const text = `<wps:txbx><w:txbxContent>${line}</w:txbxContent></wps:txbx>`;
    return shape('rect', [centred ? n('x') - boxWidth / 2 : n('x'), n('y') - size, boxWidth, size * 1.8], { text });
  };

  const elements = flattenElements(drawing);
  const title = elements.find(({ tag }) => tag === 'title') ?? drawing;
  const extent = `cx="${scaled(width)}" cy="${scaled(height)}"`;
  return (
    `<w:p><w:r><w:drawing><wp:inline distT="0" distB="0" distL="0" distR="0" ${namespaces}><wp:extent ${extent}/><wp:docPr id="${id}" name="drawing ${id}" descr="${escapedText(title)}"/>` +
    `<a:graphic><a:graphicData uri="${group}"><wpg:wgp xmlns:wpg="${group}"><wpg:cNvGrpSpPr/>` +
    `<wpg:grpSpPr><a:xfrm>${position([0, 0, width, height])}<a:chOff x="0" y="0"/><a:chExt ${extent}/></a:xfrm></wpg:grpSpPr>` +
    `${elements.map(renderShape).join('')}</wpg:wgp></a:graphicData></a:graphic></wp:inline></w:drawing></w:r></w:p>`
  );
}
