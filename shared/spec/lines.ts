import { parseYamlDocuments, ManifestError } from '../model/text/yaml-documents.ts';
import type { Problem } from '../problems/problem.ts';

/** Locating a problem parses the text again, so only this many get a line. */
const maxLocatedProblems = 20;

/** Adds the parameter `line` to the first problems that name a field of this spec. A missing field gets the line of its parent. */
export function withLineNumbers(text: string, problems: readonly Problem[]): Problem[] {
  try {
    const [document] = problems.some(parsePath) ? parseYamlDocuments(text) : [];
    return problems.map((problem, index) => {
      const path = index < maxLocatedProblems ? parsePath(problem) : undefined;
      return document && path ? { ...problem, params: { ...problem.params, line: document.lineOf(path) } } : problem;
    });
  } catch (error) {
    if (error instanceof ManifestError) return [...problems];
    throw error;
  }
}

/** Splits a problem's path, such as `nodes[2].address`, into keys. */
function parsePath({ params: { path } }: Problem): PropertyKey[] | undefined {
  if (typeof path !== 'string' || path === '') return undefined;
  return [...path.matchAll(/\[(\d+)\]|[^.[]+/g)].map(([key, index]) => (index === undefined ? key : Number(index)));
}
