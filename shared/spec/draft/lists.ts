import type { Json } from '../../model/scalars.ts';

/** Invisible characters that are copied along from documents and chats. */
const unseen = /[\u00ad\u200b-\u200f\u202a-\u202e\u2060\ufeff]/g;

/** Characters that Chinese input methods type instead of ASCII: full-width digits, commas and stops. */
export const plain = (typed: string): string =>
  typed.normalize('NFKC').replace(unseen, '').replaceAll('。', '.').replaceAll('、', ',').trim();

/** A network: spaces are removed from `10.244.0.0 / 16`. */
export const plainNetwork = (typed: string): string => plain(typed).replace(/\s*\/\s*/, '/');

/** A directory: `/data/` becomes `/data`. */
export const plainPath = (typed: string): string => plain(typed).replace(/(?<=.)\/+$/, '');

/** A range of numbers: all kinds of dashes and tildes become `-`. */
export const plainRange = (typed: string): string => plain(typed).replace(/^(\d+)\s*[-‐-―−~〜]+\s*(?=\d+$)/, '$1-');

/** Entries separated by commas, semicolons or white space. */
export const entries = (typed: string): string[] =>
  plain(typed)
    .split(/[\s,;]+/)
    .filter(Boolean);

/** A whole number, or the text as it was typed, which the schema will refuse. */
export const wholeNumber = (typed: string): number | string => {
  const text = plain(typed);
  return /^\d{1,9}$/.test(text) ? Number(text) : text;
};

/** The valid entries of a list, and the invalid ones. */
export interface ReadList<T> {
  readonly value: T;
  readonly wrong: readonly string[];
}

/** `key=value` entries. */
export function readLabels(typed: string): ReadList<Record<string, string>> {
  const read = entries(typed).map((entry) => ({ entry, parts: /^([^=]+)=([^=]*)$/.exec(entry) }));
  return {
    value: Object.fromEntries(read.flatMap(({ parts }) => (parts ? [[parts[1] ?? '', parts[2] ?? '']] : []))),
    wrong: read.flatMap(({ entry, parts }) => (parts ? [] : [entry])),
  };
}

/** `key=value:effect` entries; without a value, `key:effect`. */
export function readTaints(typed: string): ReadList<Json[]> {
  const form = /^([^=:]+)(?:=([^=:]*))?:(NoSchedule|PreferNoSchedule|NoExecute)$/;
  const read = entries(typed).map((entry) => ({ entry, parts: form.exec(entry) }));
  return {
    value: read.flatMap(({ parts }) => {
      if (!parts) return [];
      const [, key = '', value, effect = ''] = parts;
      return [{ key, ...(value === undefined || value === '' ? {} : { value }), effect }];
    }),
    wrong: read.flatMap(({ entry, parts }) => (parts ? [] : [entry])),
  };
}
