import { documentsIn, ManifestError } from '../model/text/yaml-documents.ts';
import type { Problem } from '../problems/problem.ts';

/** The text is parsed again for each. */
const mostLocated = 20;

/** Adds the parameter `line` to the first problems that name a field of this spec. A missing field gets the line of its parent. */
export function withLines(text: string, problems: readonly Problem[]): Problem[] {
  try {
    const [document] = problems.some(pathOf) ? documentsIn(text) : [];
    return problems.map((problem, at) => {
      const path = at < mostLocated ? pathOf(problem) : undefined;
      return document && path ? { ...problem, params: { ...problem.params, line: document.lineOf(path) } } : problem;
    });
  } catch (error) {
    if (error instanceof ManifestError) return [...problems];
    throw error;
  }
}

/** `nodes[2].address` as its keys. */
function pathOf({ params: { path } }: Problem): PropertyKey[] | undefined {
  if (typeof path !== 'string' || path === '') return undefined;
  return [...path.matchAll(/\[(\d+)\]|[^.[]+/g)].map(([key, index]) => (index === undefined ? key : Number(index)));
}
