import type { JsonObject } from '../../model/merge.ts';
import type { Json } from '../../model/scalars.ts';

/** Invisible characters that are copied along from documents and chats. */
const invisibleCharacters = /[\u00ad\u200b-\u200f\u202a-\u202e\u2060\ufeff]/g;

/**
 * Normalises input: trims it, drops invisible characters, and converts the full-width digits and punctuation of Chinese input
 * methods to ASCII.
 */
export const normalizeInput = (input: string): string =>
  input.normalize('NFKC').replace(invisibleCharacters, '').replaceAll('。', '.').replaceAll('、', ',').trim();

/** Normalises a CIDR: removes the spaces from `10.244.0.0 / 16`. */
export const normalizeCidr = (input: string): string => normalizeInput(input).replace(/\s*\/\s*/, '/');

/** Normalises a directory: `/data/` becomes `/data`. */
export const normalizePathInput = (input: string): string => normalizeInput(input).replace(/(?<=.)\/+$/, '');

/** Normalises a numeric range: all kinds of dashes and tildes become `-`. */
export const normalizeRange = (input: string): string => normalizeInput(input).replace(/^(\d+)\s*[-‐-―−~〜]+\s*(?=\d+$)/, '$1-');

/** Splits a list at commas, semicolons and white space. */
export const splitEntries = (input: string): string[] =>
  normalizeInput(input)
    .split(/[\s,;]+/)
    .filter(Boolean);

/** Parses an integer; any other text is returned for the schema to reject. */
export const parseIntegerInput = (input: string): number | string => {
  const text = normalizeInput(input);
  return /^\d{1,9}$/.test(text) ? Number(text) : text;
};

/** The valid entries of a list, and the invalid ones. */
export interface ParsedList<T> {
  readonly value: T;
  readonly invalid: readonly string[];
}

/** Parses `key=value` entries. */
export function parseLabelList(input: string): ParsedList<Record<string, string>> {
  const parsed = splitEntries(input).map((entry) => ({ entry, parts: /^([^=]+)=([^=]*)$/.exec(entry) }));
  return {
    value: Object.fromEntries(parsed.flatMap(({ parts }) => (parts ? [[parts[1] ?? '', parts[2] ?? '']] : []))),
    invalid: parsed.flatMap(({ entry, parts }) => (parts ? [] : [entry])),
  };
}

/** Parses `key=value:effect` and `key:effect` entries. */
export function parseTaintList(input: string): ParsedList<Json[]> {
  const pattern = /^([^=:]+)(?:=([^=:]*))?:(NoSchedule|PreferNoSchedule|NoExecute)$/;
  const parsed = splitEntries(input).map((entry) => ({ entry, parts: pattern.exec(entry) }));
  return {
    value: parsed.flatMap(({ parts }) => {
      if (!parts) return [];
      const [, key = '', value, effect = ''] = parts;
      return [{ key, ...(value === undefined || value === '' ? {} : { value }), effect }];
    }),
    invalid: parsed.flatMap(({ entry, parts }) => (parts ? [] : [entry])),
  };
}

/** A field's input as a setting; nothing if it is empty. */
export const textSetting = (key: string, input: string): JsonObject =>
  normalizeInput(input) === '' ? {} : { [key]: normalizeInput(input) };
export const numberSetting = (key: string, input: string): JsonObject =>
  normalizeInput(input) === '' ? {} : { [key]: parseIntegerInput(input) };
