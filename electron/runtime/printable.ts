import { stripVTControlCharacters } from 'node:util';

/** The output of a host, made safe to show: without terminal sequences and control characters, but with its line breaks. */
export const printable = (text: string): string =>
  // Cc are control characters, Cf invisible ones, such as those that change the direction of text.
  stripVTControlCharacters(text.replace(/\r\n?/g, '\n')).replace(/(?!\n|\t)[\p{Cc}\p{Cf}]/gu, '');
