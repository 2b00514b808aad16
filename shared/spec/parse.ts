import { load, YAMLException } from 'js-yaml';
import { clusterSpec, type ClusterSpec } from '../schema/cluster-spec.ts';
import { problem, type Problem } from '../problems/problem.ts';
import { artifactsIn, linesOf, repairedYaml } from '../text/pasted.ts';
import { explainIssues } from './issues.ts';
import { rules } from './rules.ts';

/** Much longer than the spec of a thousand nodes. */
const limit = 1_048_576;
const mostArtifacts = 5;

export type ParsedSpec = { readonly spec: ClusterSpec } | { readonly problems: readonly [Problem, ...Problem[]] };

/**
 * Parses a spec in three stages: YAML; the schema, which fills in defaults; and rules between several settings. Returns every
 * problem of the first stage that fails, each with its path, the value found and what is allowed. Pasted characters that may be
 * the cause come first.
 */
export function parseSpec(text: string): ParsedSpec {
  if (text.length > limit) return { problems: [problem('spec.too-large', { bytes: text.length, limit })] };
  const asWritten = parseAsWritten(text);
  if ('spec' in asWritten) return asWritten;
  const repaired = repairedYaml(text);
  const parsed = repaired === linesOf(text).join('\n') ? asWritten : parseAsWritten(repaired);
  if ('spec' in parsed) return parsed;
  const [first, ...more] = artifactsIn(repaired)
    .slice(0, mostArtifacts)
    .map((artifact) => problem('spec.character', { ...artifact }));
  return first ? { problems: [first, ...more, ...parsed.problems] } : parsed;
}

/** The YAML that `parseSpec` reads, for other readers of the same text. A spec that is valid as it is written is never repaired. */
export const specYaml = (text: string): string =>
  text.length > limit || 'spec' in parseAsWritten(text) ? text : repairedYaml(text);

function parseAsWritten(text: string): ParsedSpec {
  let document: unknown;
  try {
    // Aliases can turn a small text into a huge document, and a spec does not need them.
    document = load(text, { maxAliases: 0, maxDepth: 50 });
  } catch (error) {
    return { problems: [syntax(error)] };
  }
  const parsed = clusterSpec.safeParse(document);
  const [first, ...more] = parsed.success ? rules(parsed.data) : explainIssues(parsed.error.issues, document);
  if (first) return { problems: [first, ...more] };
  if (!parsed.success) throw new Error('a refused spec has an issue');
  return { spec: parsed.data };
}

function syntax(error: unknown): Problem {
  if (!(error instanceof YAMLException)) throw error;
  const { line = 0, column = 0 } = error.mark ?? {};
  return problem('spec.syntax', { line: line + 1, column: column + 1, reason: error.reason.slice(0, 200) });
}
