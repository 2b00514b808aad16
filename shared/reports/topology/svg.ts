type Tag = 'svg' | 'g' | 'rect' | 'line' | 'circle' | 'text' | 'title';

/** An element of a drawing with its attributes, by their names in SVG. */
export interface Svg {
  readonly tag: Tag;
  readonly attributes: Readonly<Record<string, string | number>>;
  readonly children: readonly (Svg | string)[];
}

export const svg = (tag: Tag, attributes: Svg['attributes'], ...children: Svg['children']): Svg => ({
  tag,
  attributes,
  children,
});

/** Escapes text for XML and HTML, including attribute values. */
export const escapeXml = (text: string): string => text.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);

/** A drawing as SVG, for a file or inside of HTML. */
export function svgText({ tag, attributes, children }: Svg): string {
  const attributeTexts = Object.entries(attributes).map(([name, value]) => ` ${name}="${escapeXml(String(value))}"`);
  const childTexts = children.map((child) => (typeof child === 'string' ? escapeXml(child) : svgText(child)));
  return `<${tag}${attributeTexts.join('')}>${childTexts.join('')}</${tag}>`;
}
