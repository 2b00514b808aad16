import type { LocalizedText } from '../model/language.ts';
import type { ArtifactKind } from '../model/text/pasted.ts';

/** Describes the stray characters that copy and paste leaves in a text. */
export const describePasteArtifacts = (character: string): Readonly<Record<ArtifactKind, LocalizedText>> => ({
  fence: { en: 'a Markdown code fence', zh: 'Markdown 代码块标记' },
  space: { en: `a no-break or other special space (${character})`, zh: `不换行空格或其他特殊空格（${character}）` },
  'zero-width': { en: `an invisible character (${character})`, zh: `不可见字符（${character}）` },
  quote: { en: `a typographic quote (${character})`, zh: `中文引号或弯引号（${character}）` },
  'full-width': { en: `full-width or typographic punctuation (${character})`, zh: `全角标点（${character}）` },
  encoding: { en: 'characters in an encoding other than UTF-8, UTF-16 or GBK', zh: '编码不是 UTF-8、UTF-16 或 GBK 的字符' },
});
