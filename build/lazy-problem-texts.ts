// The texts of all problems are a third of the UI's scripts, and its first page seldom shows one. esbuild puts a module into the
// first load if anything there imports it, even through a re-export that is not used.
import { problemCodes } from '../shared/problems/codes.ts';

const reExport = /^export \{ ([\w, ]+) \} from '\.\/explain\.ts';$/m;
const problemImport = /^import \{([^}]+)\} from '((?:[^']*\/problems|\.{1,2})\/)problem\.ts';$/gm;
const needsTexts = /^(explain|explainForUi|isNotice|mayRetry)\b/;

/** Rewrites a source of the UI, so that only the modules that explain a problem import the catalogue. */
export function withLazyProblemTexts(path: string, source: string): string {
  if (/shared[\\/]problems[\\/]problem\.ts$/.test(path)) return source.replace(reExport, '');
  if (/shared[\\/]problems[\\/]codes\.ts$/.test(path))
    return source
      .replace('import { catalog }', 'import type { catalog }')
      .replace('Object.keys(catalog)', JSON.stringify(problemCodes));
  return source.replace(problemImport, (statement, list: string, folder: string) => {
    const names = list.split(',').flatMap((name) => name.trim() || []);
    const texts = names.filter((name) => needsTexts.test(name));
    const others = names.filter((name) => !texts.includes(name));
    return texts.length === 0
      ? statement
      : `import { ${others.join(', ')} } from '${folder}problem.ts'; import { ${texts.join(', ')} } from '${folder}explain.ts';`;
  });
}
