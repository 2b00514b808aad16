import { FAILSAFE_SCHEMA, load, YAMLException } from 'js-yaml';
import { z } from 'zod';
import { secretName } from '../model/scalars.ts';
import { problem, ProblemError } from '../problems/problem.ts';
import {
  findLineArtifact,
  type Artifact,
  unicodeSpaces,
  unfencedLines,
  withPlainSpaces,
  zeroWidth,
} from '../model/text/pasted.ts';

const secretsMap = z.record(z.string(), z.unknown());

/**
 * Parses the secrets that a spec names: a map in YAML or JSON, with every value as a string. Pasting artifacts around the values
 * are tolerated. A value is never altered, and no problem contains one.
 * @param source the name of the file, for problems
 * @throws {ProblemError} `secrets.invalid`, `secrets.character`
 */
export function parseSecrets(source: string, text: string): ReadonlyMap<string, string> {
  const invalid = (reason: string): ProblemError => new ProblemError(problem('secrets.invalid', { source, reason }));
  const lines = normalizeSpaces(unfencedLines(text));
  const [artifact] = lines.flatMap((line, i) => findArtifact(line, i + 1) ?? []);
  if (artifact) throw new ProblemError(problem('secrets.character', { source, ...artifact }));
  if (lines.every((line) => /^\s*(#|$)/.test(line))) throw invalid('it is empty');
  let document: unknown;
  try {
    document = load(lines.join('\n'), { schema: FAILSAFE_SCHEMA });
  } catch (error) {
    // never the parser's message: it contains parts of the file
    throw invalid(syntaxError(lines, error instanceof YAMLException ? error.mark?.line : undefined));
  }
  const parsed = secretsMap.safeParse(document);
  if (!parsed.success) throw invalid(findMissingSpace(lines) ?? 'not a mapping of names to strings');
  const secrets = new Map<string, string>();
  for (const [name, secret] of Object.entries(parsed.data)) {
    // an invalid name may be a secret that was written in the wrong place
    if (!secretName.safeParse(name).success) throw invalid('a name must be at most 63 characters of a-z, 0-9, "." and "-"');
    if (typeof secret !== 'string') throw invalid(`the value of ${name} is not a string`);
    if (secret === '') throw invalid(`the value of ${name} is empty`);
    secrets.set(name, secret);
  }
  return secrets;
}

const blank = `[ \\t${unicodeSpaces}${zeroWidth}]`;
/** A name with its colon and one space. Further spaces may belong to the value, unless a quote follows. */
const keyPrefix = new RegExp(`^${blank}*["']?[\\w.${zeroWidth}-]+["']?:(?:${blank}+(?=["'])|[${unicodeSpaces}])?`);

/** Normalises spaces wherever they cannot be part of a password: in empty lines, comments, names and PEM blocks. */
function normalizeSpaces(lines: readonly string[]): string[] {
  let [isPem, isBlock] = [false, false];
  return lines.map((line) => {
    const plain = withPlainSpaces(line);
    isPem &&= !/^\S/.test(plain);
    const beginsBlock = /^[\w.-]+: +[|>][+-]? *$/.test(plain);
    const isSafe = isPem || beginsBlock || /^\s*(-----BEGIN |$)|^#/.test(plain);
    isPem = (isPem || /^\s*-----BEGIN /.test(plain)) && !plain.includes('-----END ');
    isBlock = beginsBlock || (isBlock && !/^\S/.test(plain));
    return isSafe ? plain : isBlock ? line : line.replace(keyPrefix, withPlainSpaces);
  });
}

/** Finds a pasting artifact outside straight quotes. It is reported, not removed, because it may be part of the password. */
function findArtifact(line: string, number: number): Artifact | undefined {
  const unquoted = line
    .replace(/(?<=^|[\s:,{])(?:"(?:[^"\\]|\\.){0,65536}"|'(?:[^']|''){0,65536}')/g, (text) =>
      text.includes('\ufffd') ? '\ufffd' : '""',
    )
    .replace(/(^|[ \t])#.*/, '');
  // a password may contain any punctuation, but does not begin with a typographic quote
  const punctuation = new RegExp(`[^${unicodeSpaces}${zeroWidth}\\ufffd]`, 'g');
  const entry = /^(\s*[\w."-]+: +[“”‘’„«]?)(.*)$/;
  return findLineArtifact(
    unquoted.replace(entry, (_, name: string, value: string) => name + value.replace(punctuation, '')),
    number,
  );
}

/** Finds a colon without a space after it, which the YAML parser reports on the next line or not at all. */
function findMissingSpace(lines: readonly string[]): string | undefined {
  const index = lines.findIndex((line) => /^[\w.-]+:\S/.test(line));
  return index === -1 ? undefined : `line ${index + 1} has no space after its colon`;
}

function syntaxError(lines: readonly string[], index: number | undefined): string {
  if (index === undefined) return 'not YAML or JSON';
  const isReserved = /^[\w.-]+: +[@`%]/.test(lines[index] ?? '');
  if (isReserved) return `the value in line ${index + 1} begins with a character that YAML reserves`;
  return findMissingSpace(lines) ?? `line ${index + 1} is not YAML or JSON`;
}
