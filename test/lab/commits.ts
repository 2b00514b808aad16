// Which commit a result belongs to. Commits that only record results do not count, so a long run can be committed in parts and resumed.
import { execFileSync } from 'node:child_process';
import { handbookPages } from './handbook-figures.ts';

const recorded = [
  'test/lab/results.json',
  'test/lab/last-round.json',
  'test/lab/cloud/results.json',
  'docs/systems.md',
  'test/ci/results.json',
  'docs/lab-results.md',
  'docs/reliability.md',
  ...handbookPages.map(([, path]) => path),
  'test/bench/table/results.json',
  'docs/performance.md',
];
const allBut = (paths: readonly string[]): string[] => ['--', ':/', ...paths.map((path) => `:(top,exclude)${path}`)];
const allButRecords = allBut(recorded);
/** Git patterns for the tests that lie beside the product's code. */
export const testFiles: readonly string[] = ['*.test.ts', '*.test.tsx', '*.fixture.ts', '*/golden/*'];
const product = allBut(['test', ...testFiles, 'docs', 'README*.md', 'CHANGELOG.md', 'CONTRIBUTING.md']);

const git = (cwd: string, ...args: string[]): string =>
  execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe' }).trim();

/** The newest commit up to `revision` that changed these paths, as a full hash. */
const lastChange = (cwd: string, revision: string, paths: readonly string[] = allButRecords): string =>
  git(cwd, 'rev-list', '-1', '--end-of-options', `${revision}^{commit}`, ...paths);

const isChanged = (cwd: string, paths: readonly string[]): boolean =>
  git(cwd, 'status', '--porcelain', '--untracked-files=no', ...paths) !== '';

/** The commit of this checkout, for `Result.commit`, with a plus sign if files were changed since. */
export function commitHere(cwd: string = import.meta.dirname): string {
  return `${git(cwd, 'rev-parse', '--short=8', lastChange(cwd, 'HEAD'))}${isChanged(cwd, allButRecords) ? '+' : ''}`;
}

/** A commit and its descendants up to this checkout, as full hashes. @throws TypeError if the clone does not have it */
export function commitsSince(base: string, cwd: string = import.meta.dirname): string[] {
  try {
    const first = lastChange(cwd, base);
    return [first, ...git(cwd, 'rev-list', '--ancestry-path', `${first}..HEAD`).split('\n').filter(Boolean)];
  } catch (cause) {
    throw new TypeError(`this clone has no commit '${base}'`, { cause });
  }
}

/** The commits that differ from this checkout only in tests and documents, as full hashes. */
export const commitsOfThisProduct = (cwd: string = import.meta.dirname): string[] =>
  isChanged(cwd, product) ? [] : commitsSince(lastChange(cwd, 'HEAD', product), cwd);
