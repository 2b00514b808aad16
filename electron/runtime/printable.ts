import { stripVTControlCharacters } from 'node:util';

/** Makes a host's output safe to show: strips terminal sequences and control characters, but keeps line breaks. */
export const printable = (text: string): string =>
  // Cc are control characters, Cf invisible ones, such as those that change the direction of text.
  stripVTControlCharacters(text.replace(/\r\n?/g, '\n')).replace(/(?!\n|\t)[\p{Cc}\p{Cf}]/gu, '');
