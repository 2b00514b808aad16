import { z } from 'zod';

/** Characters that move a terminal's cursor or change the direction of text, and unpaired surrogates. */
const unsafeCharacters = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]+/gu;

/**
 * A schema that sanitises text from a host for display and storage: one line of at most `maxLength` characters. Long text is
 * truncated rather than rejected, so that the host is still reported.
 */
export const hostText = (maxLength = 300) =>
  z.string().transform((text) => text.slice(0, maxLength).replace(unsafeCharacters, ' '));

/** A schema that truncates a list from a host to `maxLength` entries. */
export const truncatedArray = <T extends z.ZodType>(maxLength: number, item: T) =>
  z.array(item).transform((items) => items.slice(0, maxLength));
