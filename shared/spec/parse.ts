import { load, YAMLException } from 'js-yaml';
import { z } from 'zod';
import { limits } from '../model/limits.ts';
import { clusterSpec, type ClusterSpec } from './cluster-spec.ts';
import { problem, type Problem } from '../problems/problem.ts';
import { findArtifacts, splitTextLines, repairPastedYaml } from '../model/text/pasted.ts';
import { explainIssues } from './issues.ts';
import { validateBaseRules, checkNodeLimit, validateSpec } from './rules.ts';

const limit = limits.specCharacters;
const maxReportedArtifacts = 5;

export type ParsedSpec = { readonly spec: ClusterSpec } | { readonly problems: readonly [Problem, ...Problem[]] };

/** A stored spec may be from an earlier release, so validation rules that were added later do not apply to it. */
export type SpecOrigin = 'new' | 'stored';

/**
 * Parses a spec in three stages: YAML; the schema, which fills in defaults; and rules between several settings. Returns every
 * problem of the first stage that fails, each with its path, the value found and what is allowed. Pasted characters that may be
 * the cause come first.
 */
export function parseSpec(text: string, origin: SpecOrigin = 'new'): ParsedSpec {
  if (text.length > limit) return { problems: [problem('spec.too-large', { bytes: text.length, limit })] };
  const asWritten = parseAsWritten(text, origin);
  if ('spec' in asWritten || isSizeLimitProblem(asWritten.problems[0])) return asWritten;
  const repaired = repairPastedYaml(text);
  const parsed = repaired === splitTextLines(text).join('\n') ? asWritten : parseAsWritten(repaired, origin);
  if ('spec' in parsed) return parsed;
  const [first, ...more] = findArtifacts(repaired)
    .slice(0, maxReportedArtifacts)
    .map((artifact) => problem('spec.character', { ...artifact }));
  return first ? { problems: [first, ...more, ...parsed.problems] } : parsed;
}

/** The YAML that `parseSpec` reads, for other readers of the same text. A spec that is valid as it is written is never repaired. */
export const specYaml = (text: string): string =>
  text.length > limit || 'spec' in parseAsWritten(text, 'stored') ? text : repairPastedYaml(text);

/** Whether a text was refused for its size, so that nothing else should try to read it. */
export const isSizeLimitProblem = ({ code }: Problem): boolean => code === 'spec.too-large' || code === 'spec.too-many-nodes';

const withNodes = z.object({ nodes: z.array(z.unknown()) });

function parseAsWritten(text: string, origin: SpecOrigin): ParsedSpec {
  let document: unknown;
  try {
    // Aliases can turn a small text into a huge document, and a spec does not need them.
    document = load(text, { maxAliases: 0, maxDepth: 50 });
  } catch (error) {
    return { problems: [toSyntaxProblem(error)] };
  }
  const [tooMany] = origin === 'new' ? checkNodeLimit(withNodes.safeParse(document).data?.nodes.length ?? 0) : [];
  if (tooMany) return { problems: [tooMany] };
  const parsed = clusterSpec.safeParse(document);
  const check = origin === 'new' ? validateSpec : validateBaseRules;
  const [first, ...more] = parsed.success ? check(parsed.data) : explainIssues(parsed.error.issues, document);
  if (first) return { problems: [first, ...more] };
  if (!parsed.success) throw new Error('the schema rejected the spec without reporting an issue');
  return { spec: parsed.data };
}

function toSyntaxProblem(error: unknown): Problem {
  if (!(error instanceof YAMLException)) throw error;
  const { line = 0, column = 0 } = error.mark ?? {};
  return problem('spec.syntax', { line: line + 1, column: column + 1, reason: error.reason.slice(0, 200) });
}
