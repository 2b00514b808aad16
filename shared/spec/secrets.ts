import { FAILSAFE_SCHEMA, load, YAMLException } from 'js-yaml';
import { z } from 'zod';
import { secretName } from '../model/scalars.ts';
import { problem, ProblemError } from '../problems/problem.ts';
import { artifactIn, type Artifact, oddSpaces, unfencedLines, withPlainSpaces, zeroWidth } from '../model/text/pasted.ts';

const entries = z.record(z.string(), z.unknown());

/**
 * Parses the secrets that a spec names: a map in YAML or JSON, with every value as text. What pasting left around the values is
 * accepted. A value is never altered, and no problem contains one.
 * @param source the name of the file, for problems
 * @throws {ProblemError} `secrets.invalid`, `secrets.character`
 */
export function parseSecrets(source: string, text: string): ReadonlyMap<string, string> {
  const invalid = (reason: string): ProblemError => new ProblemError(problem('secrets.invalid', { source, reason }));
  const lines = repaired(unfencedLines(text));
  const [artifact] = lines.flatMap((line, i) => doubtful(line, i + 1) ?? []);
  if (artifact) throw new ProblemError(problem('secrets.character', { source, ...artifact }));
  if (lines.every((line) => /^\s*(#|$)/.test(line))) throw invalid('it is empty');
  let document: unknown;
  try {
    document = load(lines.join('\n'), { schema: FAILSAFE_SCHEMA });
  } catch (error) {
    // never the parser's message: it contains parts of the file
    throw invalid(syntaxError(lines, error instanceof YAMLException ? error.mark?.line : undefined));
  }
  const read = entries.safeParse(document);
  if (!read.success) throw invalid(gluedLine(lines) ?? 'not a map from names to texts');
  const secrets = new Map<string, string>();
  for (const [name, secret] of Object.entries(read.data)) {
    // an invalid name may be a secret that was written in the wrong place
    if (!secretName.safeParse(name).success) throw invalid('a name may have a-z, 0-9, "." and "-" only, up to 63 of them');
    if (typeof secret !== 'string') throw invalid(`the value of ${name} is not a text`);
    if (secret === '') throw invalid(`the value of ${name} is empty`);
    secrets.set(name, secret);
  }
  return secrets;
}

const blank = `[ \\t${oddSpaces}${zeroWidth}]`;
/** A name with its colon and one space. Further spaces may belong to the value, unless a quote follows. */
const head = new RegExp(`^${blank}*["']?[\\w.${zeroWidth}-]+["']?:(?:${blank}+(?=["'])|[${oddSpaces}])?`);

/** Plain spaces wherever they cannot be part of a password: in empty lines, comments, names, and PEM blocks. */
function repaired(lines: readonly string[]): string[] {
  let [isPem, isBlock] = [false, false];
  return lines.map((line) => {
    const plain = withPlainSpaces(line);
    isPem &&= !/^\S/.test(plain);
    const beginsBlock = /^[\w.-]+: +[|>][+-]? *$/.test(plain);
    const isSafe = isPem || beginsBlock || /^\s*(-----BEGIN |$)|^#/.test(plain);
    isPem = (isPem || /^\s*-----BEGIN /.test(plain)) && !plain.includes('-----END ');
    isBlock = beginsBlock || (isBlock && !/^\S/.test(plain));
    return isSafe ? plain : isBlock ? line : line.replace(head, withPlainSpaces);
  });
}

/** What was pasted into a line outside straight quotes: only its author knows whether it is part of the password. */
function doubtful(line: string, number: number): Artifact | undefined {
  const bare = line
    .replace(/(?<=^|[\s:,{])(?:"(?:[^"\\]|\\.){0,65536}"|'(?:[^']|''){0,65536}')/g, (text) =>
      text.includes('\ufffd') ? '\ufffd' : '""',
    )
    .replace(/(^|[ \t])#.*/, '');
  // a password may contain any punctuation, but does not begin with a typographic quote
  const punctuation = new RegExp(`[^${oddSpaces}${zeroWidth}\\ufffd]`, 'g');
  const entry = /^(\s*[\w."-]+: +[“”‘’„«]?)(.*)$/;
  return artifactIn(
    bare.replace(entry, (_, name: string, value: string) => name + value.replace(punctuation, '')),
    number,
  );
}

/** The parser notices a missing space only in the next line, or not at all. */
function gluedLine(lines: readonly string[]): string | undefined {
  const at = lines.findIndex((line) => /^[\w.-]+:\S/.test(line));
  return at === -1 ? undefined : `line ${at + 1} has no space after its colon`;
}

function syntaxError(lines: readonly string[], at: number | undefined): string {
  if (at === undefined) return 'not YAML or JSON';
  const isReserved = /^[\w.-]+: +[@`%]/.test(lines[at] ?? '');
  if (isReserved) return `the value in line ${at + 1} begins with a character that YAML reserves`;
  return gluedLine(lines) ?? `line ${at + 1} is not YAML or JSON`;
}
